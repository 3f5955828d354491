kubectl get cronjob fetch -o json |
  jq '.spec.jobTemplate.spec += {activeDeadlineSeconds: 20, backoffLimit: 1, ttlSecondsAfterFinished: 3600}' | kubectl replace -f -
kubectl create job trial --from=cj/fetch
