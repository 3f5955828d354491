kubectl get cronjob report -o json | jq '.spec.jobTemplate.spec += {completions: 3, parallelism: 2}' | kubectl replace -f -
