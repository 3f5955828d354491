. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
answer_when satisfies configmap/ledger .metadata.deletionTimestamp
check 'ConfigMap ledger is gone' \
  saying '\(if .items[0].metadata.deletionTimestamp then "It waits for its finalizer" else "It has not been deleted" end)' \
  satisfies configmaps '.items == []' --field-selector=metadata.name=ledger
