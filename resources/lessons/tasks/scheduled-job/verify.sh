. /opt/orrery/lesson.sh
job='[.completions, .parallelism, .template.spec.containers]'
template=$(kubectl get cronjob report -o json 2>/dev/null | jq -c ".spec.jobTemplate.spec | $job")
printed() {
  local logs
  # An attempt that 0.4.0 saved has no logs of finished pods.
  if logs=$(kubectl logs -l job-name=trial); then [ "$(grep -c 'report sent' <<< "$logs")" -ge 3 ]
  else prints 'report(",")? ?sent' field job/trial .spec.template.spec.containers; fi
}
check 'report starts daily at 02:30' \
  saying 'Its schedule is \(.spec.schedule | tojson)\(if .spec.suspend then ", and it is suspended" else "" end)' \
  satisfies cronjob/report '.spec | (.suspend | not)
  and (.schedule | test("^ *30 +0?2 +([*?]|1-31)(/1)? +([*?]|1-12|jan-dec)(/1)? +([*?]|0-6|sun-sat)(/1)? *$"; "i"))'
check 'It skips overlapping runs' equals Forbid cronjob/report .spec.concurrencyPolicy
check 'A run has 3 busybox pods, 2 at a time' \
  saying '\(.spec.jobTemplate.spec | "A run has completions: \(.completions // 1), parallelism: \(.parallelism // 1)"
    + " and the image \(.template.spec.containers[0].image)")' satisfies cronjob/report '.spec.jobTemplate.spec
  | .completions == 3 and .parallelism == 2 and (.template.spec.containers[0].image | test("busybox"))'
check "Job trial has the CronJob's template" \
  saying 'Its containers, completions or parallelism differ from those of a CronJob report' \
  satisfies job/trial "(.spec | $job) == ${template:-null}"
check 'It has 3 successful pods' saying 'Successful pods: \(.status.succeeded // 0)' \
  equals 3 job/trial .status.succeeded
check 'They printed "report sent"' saying 'Fewer than 3 pods of trial have printed that' printed
