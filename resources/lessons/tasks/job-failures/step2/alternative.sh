kubectl get cronjob fetch -o json | jq '.spec.jobTemplate.spec += {activeDeadlineSeconds: 20, backoffLimit: 1}' | kubectl replace -f -
