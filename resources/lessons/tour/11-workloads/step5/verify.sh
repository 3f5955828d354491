. /opt/orrery/lesson.sh
# runs WORD OBJECT POD_SPEC
runs() {
  saying "Its command is: \\($3.containers[0] | .command + .args // [] | join(\" \") | words)" \
    satisfies "$2" "$3.containers[0] | .command + .args // [] | join(\" \") | test(\"\\\\b$1\\\\b\")"
}
once() {
  runs hostname job/once .spec.template.spec &&
    saying 'It has \(.status.active // 0) running and \(.status.failed // 0) failed pods' equals 1 job/once .status.succeeded
}
nightly() {
  runs date cronjob/nightly .spec.jobTemplate.spec.template.spec &&
    saying 'Its schedule is \(.spec.schedule). The fields are the minute, hour, day, month and weekday' \
      satisfies cronjob/nightly '.spec.schedule | test("^0?0 +0?3( +[*]){3}$")'
}
check 'once has run hostname' once
check 'nightly runs date every day at 03:00' nightly
check 'store has 3 ready pods' rolled_out statefulset/store 3
