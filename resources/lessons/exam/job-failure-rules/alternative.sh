yq -o json jobs/validate.yaml | jq '.spec.template.spec.restartPolicy = "Never" | .spec.backoffLimit = {{param.retries}} |
  .spec.podFailurePolicy.rules = [
    {action: "FailJob", onExitCodes: {containerName: "validate", operator: "In", values: [{{param.code}}]}},
    {action: "Ignore", onPodConditions: [{type: "DisruptionTarget", status: "True"}]}]' | kubectl apply -f -
yq -o json jobs/regions.yaml | jq '.spec += {parallelism: 4, backoffLimitPerIndex: 2, podFailurePolicy: {rules: [
  {action: "FailIndex", onExitCodes: {operator: "NotIn", values: [0]}}]}}' | kubectl apply -f -
kubectl -n {{param.ns}} patch job backfill --type=merge -p 'spec: {parallelism: 0}'
kubectl -n {{param.ns}} patch job recount --type=merge -p 'spec: {parallelism: 3}'
kubectl -n {{param.ns}} patch job recount --type=json -p '[{"op": "remove", "path": "/spec/suspend"}]'
kubectl -n {{param.ns}} get cronjob/sweep -o json |
  jq '.spec.jobTemplate.spec.ttlSecondsAfterFinished = {{param.ttl.seconds}}' |
  kubectl replace -f -
