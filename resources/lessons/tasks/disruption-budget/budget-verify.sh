. /opt/orrery/lesson.sh
covered() {
  local selector
  selector=$(saying 'The budget has an empty selector' selector_of poddisruptionbudget/web) || return
  [[ $selector != *pod-template-hash* ]] || found 'The budget selects the pods of one release only' || return
  # A selector that only excludes ledger would cover the next component too.
  prints '^[^!]+(=| in \([^,]+\)$)' grep -Evx 'app(=shop| in \(shop\))' <<< "${selector//,/$'\n'}" ||
    found 'The budget would cover the pods of another component too' || return
  saying 'The budget covers: \([.items[].metadata.name] | words)' \
    equals "$(field pods '.items[*].metadata.name' -l component=web)" pods '.items[*].metadata.name' -l "$selector"
}
check 'The budget covers the pods of web in any release, and no others' covered
check 'It allows one disruption at any scale' saying 'The budget has \(.spec | del(.selector) | words)' \
  equals 1 poddisruptionbudget/web .spec.maxUnavailable
