# startingDeadlineSeconds limits how late a run may start, not how long it may take.
k='kubectl -n {{param.ns}}'
$k create cronjob digest --image=busybox --schedule='{{param.when.cron}}' -- echo digest sent
$k patch cronjob digest -p '{"spec": {"timeZone": "Europe/Lisbon", "concurrencyPolicy": "{{param.overlap.policy}}",
  "successfulJobsHistoryLimit": 2, "failedJobsHistoryLimit": 4, "startingDeadlineSeconds": {{param.deadline}}}}'
$k create job digest-manual --from=cronjob/digest
