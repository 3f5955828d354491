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
# runs WORD OBJECT POD_SPEC: a word that echo only prints does not count.
runs() {
  local command="($3.containers[0] | .command + .args // [] | join(\" \"))"
  saying "Its image is \\($3.containers[0].image)" satisfies "$2" "$3"'.containers[0].image | test("(^|/)busybox([:@]|$)")' &&
    saying "Its command is: \\($command | words)" \
      satisfies "$2" "$command"' | gsub("\\b(echo|printf) [^;&|$`\\n]*"; "") | test("\\b'"$1"'\\b")'
}
once() {
  exists job/once && runs hostname job/once .spec.template.spec &&
    saying 'It has \(.status.active // 0) running, \(.status.succeeded // 0) finished and \(.status.failed // 0) failed pods' \
      satisfies job/once '.status.succeeded == 1 and .status.completionTime'
}
# Each spelling of "every" in the fields for the day, month and weekday.
daily='^0?0 +0?3 +([*?]|0?1-31)(/1)? +([*?]|0?1-12|jan-dec)(/1)? +([*?]|0-6|sun-sat|0,1,2,3,4,5,6)(/1)?$'
nightly() {
  exists cronjob/nightly && runs date cronjob/nightly .spec.jobTemplate.spec.template.spec &&
    saying 'Its schedule is \(.spec.schedule). The fields are the minute, hour, day, month and weekday' \
      satisfies cronjob/nightly ".spec.schedule | test(\"$daily\"; \"i\")" &&
    saying 'It is suspended' satisfies cronjob/nightly '.spec.suspend | not'
}
three_disks() {
  rolled_out statefulset/store 3 && saying 'Its pods do not each have a claim of their own' satisfies pods '[.items[]
    | select(.metadata.ownerReferences[0].name == "store").spec.volumes[].persistentVolumeClaim.claimName | values] | unique | length >= 3'
}
check 'once has run hostname' once
check 'nightly runs date every day at 03:00' nightly
check 'store has 3 ready pods, each with a disk' three_disks
