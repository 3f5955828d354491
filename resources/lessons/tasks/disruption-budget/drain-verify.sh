. /opt/orrery/budgets.sh
emptied() {
  local next='Run the drain again, and wait until it ends'
  if [ "$(field deployment/ledger .spec.replicas)" = 1 ] && equals 0 pdb/ledger .status.disruptionsAllowed; then
    next='Deployment `ledger` has 1 replica, so its budget allows no eviction. Scale it up first'
  fi
  saying 'Node `node01` still runs \([.items[].metadata | select(.ownerReferences[0].kind != "DaemonSet") | "`\(.name)`"] | words). '"$next" \
    satisfies pods 'all(.items[]; .metadata.ownerReferences[0].kind == "DaemonSet")' \
    --all-namespaces --field-selector spec.nodeName=node01
}
available() {
  local replicas=$(field deployment/web .spec.replicas)
  rolled_out deployment/web $((replicas > 3 ? replicas : 3)) &&
    saying 'Deployment `ledger` has no ready replica' satisfies deployment/ledger '.status.readyReplicas >= 1'
}
check 'Only the pods of DaemonSets are left on node01' emptied
check 'node01 is still cordoned' cordoned
check 'web has at least 3 ready replicas, and ledger at least 1' available
guard 'The pods of web were evicted, or moved by a rollout' saying 'No pod of `web` has been evicted' happened "$evicted_web"
guard_budgets
