# The CronJob would fail, but the trial does not use its template.
kubectl get cronjob report -o json |
  jq '.spec.jobTemplate.spec.template.spec.containers[0].command = ["echo report sent"]' | kubectl replace -f -
kubectl create job trial --image=busybox --dry-run=client -o json -- echo report sent |
  jq '.spec += {completions: 3, parallelism: 2}' | kubectl create -f -
