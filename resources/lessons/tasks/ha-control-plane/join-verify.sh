. /opt/orrery/lesson.sh
ready_pods() {
  local states
  states=$(field pods '.items[*].status.containerStatuses[*].ready' -n kube-system -l "component=$1")
  [ "$states" = 'true true true' ] || found "Ready pods of $1: $(grep -o true <<< "$states" | wc -l)"
}
all_ready() { for name in "$@"; do ready "node/$name" || return; done; }
components() { ready_pods kube-apiserver && ready_pods kube-scheduler && ready_pods kube-controller-manager; }
check 'controlplane-2 and controlplane-3 are Ready' all_ready controlplane-2 controlplane-3
check 'The API server, scheduler and controller manager each run 3 times' components
voters=$(etcdctl member list 2>/dev/null | grep -c ', started, .*false$')
check 'etcd has 3 voting members' saying "It has $voters" test "$voters" = 3
check 'node01 is Ready' ready node/node01
