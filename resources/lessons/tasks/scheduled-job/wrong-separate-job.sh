# The CronJob would fail, but the trial does not use its template.
kubectl create cronjob report --image=busybox --schedule='30 2 * * *' -- 'echo report sent'
kubectl patch cronjob report -p '
spec: {concurrencyPolicy: Forbid, jobTemplate: {spec: {completions: 3, parallelism: 2}}}'
kubectl create job trial --image=busybox --dry-run=client -o json -- echo report sent |
  jq '.spec += {completions: 3, parallelism: 2}' | kubectl create -f -
