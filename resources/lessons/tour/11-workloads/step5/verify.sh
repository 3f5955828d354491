. /opt/orrery/lesson.sh
# exists KIND/NAME: does not give the kind away.
exists() {
  local name=${1#*/} kind
  kubectl get "$1" && return
  kind=$(kubectl get pods,deployments,statefulsets,daemonsets,jobs,cronjobs --field-selector "metadata.name=$name" \
    -o 'jsonpath={.items[*].kind}')
  if [ -n "$kind" ]; then found "$name is a ${kind%% *}, which is not the kind for this work."
  else found "No workload is named $name."; fi
}
# runs WORD OBJECT POD_SPEC
runs() {
  saying "Its command is: \\($3.containers[0] | .command + .args // [] | join(\" \") | words)" \
    satisfies "$2" "$3.containers[0] | .command + .args // [] | join(\" \") | test(\"\\\\b$1\\\\b\")"
}
once() {
  exists job/once && runs hostname job/once .spec.template.spec &&
    saying 'It has \(.status.active // 0) running and \(.status.failed // 0) failed pods' equals 1 job/once .status.succeeded
}
nightly() {
  exists cronjob/nightly && runs date cronjob/nightly .spec.jobTemplate.spec.template.spec &&
    saying 'Its schedule is \(.spec.schedule). The fields are the minute, hour, day, month and weekday' \
      satisfies cronjob/nightly '.spec.schedule | test("^0?0 +0?3( +[*]){3}$")'
}
check 'once has run hostname' once
check 'nightly runs date every day at 03:00' nightly
check 'store has 3 ready pods' rolled_out statefulset/store 3
