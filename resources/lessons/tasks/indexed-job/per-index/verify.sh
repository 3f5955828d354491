. /opt/orrery/convert.sh
separate() {
  convert '.spec | must(.backoffLimitPerIndex; "has no backoffLimitPerIndex"),
    must(.backoffLimitPerIndex == 0; "has backoffLimitPerIndex: \(.backoffLimitPerIndex), so it retries an index"),
    must(.backoffLimit > 0; "still has backoffLimit: 0, which ends it at the first failure")'
}
all_ran() {
  separate && conforms job/convert '.status | must(.failedIndexes == "1" and .completedIndexes == "0,2-4" and any(.conditions[]?; .type == "Failed");
    "has \(.succeeded // 0) of 4 successful indexes so far")'
}
check 'Each index has its own limit, of 0 retries' separate
check 'All five indexes have run' all_ran
guard 'convert gives each pod an index' indexed
guard 'It runs 2 pods at a time' two_at_a_time
