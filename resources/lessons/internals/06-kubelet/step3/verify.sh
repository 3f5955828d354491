. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
# The timestamp is the end of the grace period, two of the five seconds after the request.
answer_when satisfies pod/web '(.metadata.deletionTimestamp | fromdate) + 3 <= now'
check 'Pod web is gone' saying '\(if .items[0].metadata.deletionTimestamp then "Choose Step" else "It has not been deleted" end)' \
  satisfies pods '.items == []' -l run=web
