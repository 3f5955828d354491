kubectl get deployment cache -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms =
    [("ssd", "nvme") | {matchExpressions: [{key: "disk", operator: "In", values: [.]}]}]' | kubectl replace -f -
