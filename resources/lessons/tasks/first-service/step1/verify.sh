. /opt/orrery/lesson.sh
selected() {
  local others
  saying 'The labels of reports are \(.metadata.labels | words). To change one, add --overwrite' \
    equals green pod/reports .metadata.labels.team || return
  others=$(field pods '.items[*].metadata.name' -l team=green --field-selector metadata.name!=reports)
  [ -z "$others" ] || found "It also selects $others. Give that another team, with --overwrite."
}
check 'team=green selects the pod reports, and no other' selected
