. /opt/orrery/lesson.sh
covered() {
  local selector
  selector=$(selector_of poddisruptionbudget/web) && [[ $selector != *pod-template-hash* ]] &&
    equals "$(field pods '.items[*].metadata.name' -l component=web)" pods '.items[*].metadata.name' -l "$selector"
}
check 'The budget covers the pods of web in any release, and no others' covered
check 'It allows one disruption at any scale' equals 1 poddisruptionbudget/web .spec.maxUnavailable
