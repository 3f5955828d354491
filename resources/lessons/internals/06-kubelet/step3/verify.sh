. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'Pod web is gone' saying '\(if .items[0].metadata.deletionTimestamp then "Choose Step" else "It has not been deleted" end)' \
  satisfies pods '.items == []' -l run=web
predicted Terminating 'Read what kubectl printed before your step' \
  'Your request only marked the pod. It stays until the kubelet has stopped it'
