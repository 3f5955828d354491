. /opt/orrery/lesson.sh
is_on() { timeout 5 ssh "$1" true; }
is_off() {
  if is_on controlplane-3; then
    is_on controlplane-2 ||
      found '`controlplane-2` is off instead. Choose Power on controlplane-2 first, because etcd loses its quorum with two nodes off' || return
    found '`controlplane-3` is still on. Run `ssh controlplane-3 poweroff`' || return
  fi
  saying 'Node `controlplane-3` still counts as Ready. The cluster notices after about 50 seconds without a heartbeat' \
    equals Unknown node/controlplane-3 '.status.conditions[?(@.type=="Ready")].status'
}
created_since() {
  local created heartbeat
  created=$(field deployment/web .metadata.creationTimestamp) &&
    heartbeat=$(field lease/controlplane-3 .spec.renewTime -n kube-node-lease) &&
    is_off && saying 'Deployment `web` was created while `controlplane-3` was still on. Delete the Deployment, and create it again' \
    test "$(date -d "$created" +%s)" -ge "$(date -d "$heartbeat" +%s)"
}
check 'controlplane-3 is off, and the cluster has noticed' is_off
check 'web was created while the node was off' created_since
runs_nginx() { rolled_out deployment/web 2 && prints nginx field deployment/web '.spec.template.spec.containers[*].image'; }
check 'web has 2 ready nginx replicas' runs_nginx
members=$(etcdctl member list 2>/dev/null | wc -l)
all_listed() {
  ((members > 0)) || is_on controlplane-2 || is_on controlplane-3 ||
    found 'Two nodes are off, so etcd has lost its quorum. Power on `controlplane-2`, or use Go back… to return to before it went off' || return
  ((members > 0)) || found 'etcd does not answer. It needs a few seconds to elect a leader' || return
  ((members == 3)) || found "etcd lists $members members, so a member was removed. Restart the lesson, and only power the node off"
}
guard 'etcd still lists 3 members' all_listed
