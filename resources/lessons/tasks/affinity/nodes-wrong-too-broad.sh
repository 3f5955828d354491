# Also admits a node with another slow disk, or without the label.
kubectl get deployment cache -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms =
    [{matchExpressions: [{key: "disk", operator: "NotIn", values: ["hdd"]}]}]' | kubectl replace -f -
