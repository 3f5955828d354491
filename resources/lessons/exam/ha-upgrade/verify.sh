. /opt/orrery/lesson.sh
node={{param.node.behind}}
on_node() { timeout 5 ssh $node "$@"; }
components_upgraded() {
  happened "^run $node kubeadm upgrade (node|apply)" && for name in apiserver controller-manager scheduler; do
    prints ':v1\.37\.0$' field pod/kube-$name-$node '.spec.containers[0].image' -n kube-system || return
  done
}
# The upgrade replaces the API server's mirror pod, so an earlier snapshot has a lower revision than that pod.
has_snapshot() {
  local saved replaced
  saved=$(etcdutl snapshot status /root/{{param.file}} -w json | jq -e .revision) &&
    ((saved >= $(cat /opt/orrery/first-revision))) || return
  components_upgraded || return 0
  replaced=$(timeout 5 etcdctl get /registry/pods/kube-system/kube-apiserver-$node -w json |
    jq '.kvs[0].create_revision')
  ((saved < replaced))
}
kubelet_upgraded() { equals v1.37.0 node/$node .status.nodeInfo.kubeletVersion; }
packages_right() {
  prints 'v1\.37\.0' on_node kubeadm version -o short &&
    prints 'v{{param.packages.kubectl}}' on_node kubectl version --client &&
    [ "$(on_node apt-mark showhold | grep -Ec '^kube(adm|let|ctl)$')" = 3 ]
}
in_service() {
  kubelet_upgraded && ready node/$node && equals '' node/$node .spec.unschedulable &&
    rolled_out deployment/checkout 2 -n store
}
budget_respected() {
  unchanged pdb/checkout '.metadata.uid} {.metadata.generation' -n store &&
    not happened '^api \S+ delete pods store/checkout' &&
    not happened ' deployments(/scale)? store/checkout .*spec\.replicas=[01]( |$)'
}
{{#hard}}
check 'A snapshot from before the upgrade exists' has_snapshot
{{/hard}}
check 'kubeadm upgraded the components on {{param.node.behind}}' components_upgraded
check 'Its kubelet is v1.37.0' kubelet_upgraded
check 'The new kubelet started while the node was drained' while_drained $node "^start $node kubelet v1.37.0"
{{#hard}}
check 'Its packages have the right versions, and are held' packages_right
{{/hard}}
check 'The upgraded node is in service, and checkout has 2 replicas' in_service
guard 'The disruption budget was respected' budget_respected
