kubectl get cronjob report -o json | jq '.spec.concurrencyPolicy = "Forbid"' | kubectl replace -f -
