. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
running() {
  local node
  for node in controlplane controlplane-{2,3}; do
    ssh $node ps -eo stat,comm | grep -q '^[^T].* kube-controller' || found "The one on $node is stopped" || return
  done
}
took_over() {
  leader_changed kube-controller-manager &&
    saying 'The holder is \(.spec.holderIdentity), which is no controller manager' \
      satisfies lease/kube-controller-manager '.spec.holderIdentity | test("^controlplane.*_")' -n kube-system
}
check 'Another controller manager leads' took_over
guard 'All three controller managers are running' running
