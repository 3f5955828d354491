. /opt/orrery/lesson.sh
check 'No evicted pod is left in default' \
  saying '\([.items[] | select(.status.phase | IN("Succeeded", "Failed"))][0] | "Pod `\(.metadata.name)` is still there, with the phase `\(.status.phase)`"). Delete the pods that have this phase' \
  satisfies pods 'all(.items[]; .status.phase | IN("Succeeded", "Failed") | not)'
check 'web is ready' rolled_out deployment/web 1
