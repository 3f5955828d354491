kubectl create job seed --image=redis:7 --dry-run=client -o json -- sh -c 'redis-cli -h store-0.store set schema 1' |
  jq '.spec.backoffLimit = 2 | .spec.template.spec.restartPolicy = "OnFailure"' | kubectl create -f -
