all_ready() {
  saying 'Ready: \([.items[] | select(.status.containerStatuses[0].ready) | .spec.nodeName] | words)' \
    satisfies pods '[.items[] | select(.status.containerStatuses[0].ready)] | length == 3' -n kube-system -l "component=$1"
}

# settle COMPONENT: wakes frozen schedulers, waits for three replicas, and notes the leader.
settle() {
  local node
  for node in controlplane controlplane-{2,3}; do ssh $node pkill -CONT kube-scheduler || true; done
  sleep 20
  eventually all_ready "$1"
  /root/leader.sh "$1" > /opt/orrery/leader
}

leader_changed() {
  local leader
  leader=$(/root/leader.sh "$1")
  [ -n "$leader" ] || found 'The Lease has no holder' || return
  [ "$leader" != "$(cat /opt/orrery/leader)" ] || found "The holder is on $leader"
}

restarts=(pods '.items[*].status.containerStatuses[0].restartCount' -n kube-system -l component=kube-scheduler)
