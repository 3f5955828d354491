. /opt/orrery/lesson.sh
# The helpers would name the kind, which is the learner's to choose.
of_kind() { field daemonset/agent .kind || found 'There is no agent of such a kind' || return; "$@"; }
nodes() {
  kubectl get pods -o json |
    jq -r '[.items[] | select(.metadata.ownerReferences[0] | .kind == "DaemonSet" and .name == "agent")
    | select(.status.containerStatuses[0].ready) | .spec.nodeName] | sort | join(" ")'
}
check 'agent is of a kind that follows new nodes' of_kind field daemonset/agent .metadata.name
check 'It runs sleep infinity in busybox' of_kind \
  saying 'It runs: \(.spec.template.spec.containers[0] | [.image, .command, .args] | flatten | words)' \
  satisfies daemonset/agent 'any(.spec.template.spec.containers[];
    (.image | test("busybox")) and (.command + .args // [] | join(" ") | test("sleep +inf")))'
check 'No rule would keep it off a new node' of_kind saying 'It chooses nodes by their names or labels' \
  satisfies daemonset/agent '.spec.template.spec | [(.nodeSelector // {} | keys[]),
    (.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution | .. | objects | select(.operator != "Exists").key | values)]
    - ["kubernetes.io/os"] == []'
check 'Each of the 3 nodes has one ready pod of it' saying 'Nodes with a ready pod of it: \(split(" ") | words)' \
  prints '^controlplane node01 node02$' nodes
guard 'controlplane keeps its taint' saying 'Its taints: \(split(" ") | words)' \
  prints control-plane field node/controlplane '.spec.taints[*].key'
