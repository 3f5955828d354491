. /opt/orrery/lesson.sh
check 'Every node is Ready' \
  saying 'Not Ready: \([.items[] | select(any(.status.conditions[]; .type == "Ready" and .status != "True")).metadata.name] | words)' \
  equals 'True True' nodes '.items[*].status.conditions[?(@.type=="Ready")].status'
