. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'Pod web is gone' saying '\(if .items[0].metadata.deletionTimestamp then "Choose Step" else "It has not been deleted" end)' \
  satisfies pods '.items == []' -l run=web
