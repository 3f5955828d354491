kubectl create cronjob report --image=busybox --schedule='30 2 * * *' -- echo report sent
kubectl patch cronjob report -p '
spec:
  suspend: true
  concurrencyPolicy: Forbid
  jobTemplate:
    spec: {completions: 3, parallelism: 2}'
kubectl create job trial --from=cronjob/report
