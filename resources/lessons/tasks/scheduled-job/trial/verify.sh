. /opt/orrery/report.sh
job='[.completions, .parallelism, .template.spec.containers]'
template=$(kubectl get cronjob report -o json 2>/dev/null | jq -c ".spec.jobTemplate.spec | $job")
trial() { field job/trial .kind || found 'There is no Job `trial` yet' || return; conforms job/trial "$1"; }
printed() {
  trial 'must(.status.succeeded == 3; "has \(.status.succeeded // 0) of 3 successful pods, and \(.status.failed // 0) that failed")' || return
  [ "$(kubectl logs -l job-name=trial | grep -c 'report sent')" -ge 3 ] ||
    found 'Fewer than 3 pods of trial have printed "report sent". Correct the command of report, and create trial again'
}
check "Job trial has the CronJob's template" trial "must((.spec | $job) == ${template:-null};"'
  "differs from the template of report in its containers, completions or parallelism. Delete it, and create it with --from")'
check 'Its 3 pods have printed "report sent"' printed
guard 'report starts daily at 02:30' daily
guard 'It skips overlapping runs' skips
guard 'A run has 3 pods, 2 at a time' counted
guard 'They run busybox' busybox
