kubectl get cronjob fetch -o json | jq '.spec.jobTemplate.spec.ttlSecondsAfterFinished = 3600' | kubectl replace -f -
