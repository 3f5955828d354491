. /opt/orrery/lesson.sh
# protected NAME: one budget covers exactly these pods. It allows an eviction, but not of all of them.
protected() {
  local ready
  ready=$(field "deployment/$1" .status.readyReplicas -n shop) && rolled_out "deployment/$1" "$ready" -n shop &&
    satisfies pdb "[.items[] | select(.spec.selector | .matchLabels.app == \"$1\"
        or any(.matchExpressions[]?; .key == \"app\" and .operator == \"In\" and .values == [\"$1\"])).status]
      | length == 1 and all(.expectedPods == $ready and .desiredHealthy >= 1 and .disruptionsAllowed >= 1)" -n shop
}
drained() {
  equals true node/node02 .spec.unschedulable && satisfies pods \
    'all(.items[]; .metadata.ownerReferences[0].kind == "DaemonSet")' -A --field-selector spec.nodeName=node02
}
check 'node02 is cordoned, and runs only DaemonSet pods' drained
check 'A budget lets a drain move storefront, and keeps a pod ready' protected storefront
check 'A budget lets a drain move catalog, and keeps a pod ready' protected catalog
guard 'The control plane takes no workloads' \
  satisfies pods '.items == []' -n shop --field-selector spec.nodeName=controlplane
