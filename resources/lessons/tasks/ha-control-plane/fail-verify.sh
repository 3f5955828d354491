. /opt/orrery/lesson.sh
is_off() {
  ! timeout 5 ssh controlplane-3 true || found 'controlplane-3 is still on' || return
  saying 'The cluster has not noticed yet that controlplane-3 is off' \
    equals Unknown node/controlplane-3 '.status.conditions[?(@.type=="Ready")].status'
}
created_since() {
  local created heartbeat
  created=$(field deployment/web .metadata.creationTimestamp) &&
    heartbeat=$(field lease/controlplane-3 .spec.renewTime -n kube-node-lease) &&
    is_off && saying 'web was created while controlplane-3 was still on' \
    test "$(date -d "$created" +%s)" -ge "$(date -d "$heartbeat" +%s)"
}
check 'controlplane-3 is off, and the cluster has noticed' is_off
check 'web was created after its last heartbeat' created_since
runs_nginx() { rolled_out deployment/web 2 && prints nginx field deployment/web '.spec.template.spec.containers[*].image'; }
check 'web has 2 ready nginx replicas' runs_nginx
members=$(etcdctl member list 2>/dev/null | wc -l)
guard 'etcd still lists 3 members' saying "It lists $members" test "$members" = 3
