. /opt/orrery/lesson.sh
# protected NAME: one budget covers exactly these pods. It allows an eviction, but not of all of them.
protected() {
  local ready
  ready=$(field "deployment/$1" .status.readyReplicas -n shop) &&
    saying "Not all replicas of $1 are ready" rolled_out "deployment/$1" "$ready" -n shop &&
    saying 'Budgets: \([.items[] | "\(.metadata.name) (covers \(.status.expectedPods) pods,"
      + " keeps \(.status.desiredHealthy), lets \(.status.disruptionsAllowed) go)"] | words)' \
    satisfies pdb "[.items[] | select(.spec.selector | .matchLabels.app == \"$1\"
        or any(.matchExpressions[]?; .key == \"app\" and .operator == \"In\" and .values == [\"$1\"])).status]
      | length == 1 and all(.expectedPods == $ready and .desiredHealthy >= 1 and .disruptionsAllowed >= 1)" -n shop
}
drained() {
  saying 'node02 accepts new pods' equals true node/node02 .spec.unschedulable &&
    saying 'node02 runs \([.items[].metadata | select(.ownerReferences[0].kind != "DaemonSet").name] | words)' \
      satisfies pods 'all(.items[]; .metadata.ownerReferences[0].kind == "DaemonSet")' \
      -A --field-selector spec.nodeName=node02
}
check 'node02 is cordoned, and runs only DaemonSet pods' drained
check 'A budget lets a drain move storefront, and keeps a pod ready' protected storefront
check 'A budget lets a drain move catalog, and keeps a pod ready' protected catalog
guard 'The control plane takes no workloads' saying 'controlplane runs \([.items[].metadata.name] | words)' \
  satisfies pods '.items == []' -n shop --field-selector spec.nodeName=controlplane
