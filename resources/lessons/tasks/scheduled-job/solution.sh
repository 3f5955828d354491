# The fields are minute, hour, day, month and weekday.
kubectl create cronjob report --image=busybox --schedule='30 2 * * *' -- echo report sent
# The policy is between runs, so it is the CronJob's. The counts are within a run, so they are the Job's.
kubectl patch cronjob report -p '
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    spec: {completions: 3, parallelism: 2}'
# This copies the template as it is now.
kubectl create job trial --from=cronjob/report
