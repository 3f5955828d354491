kubectl get deployment cache -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution =
    [{weight: 100, preference: {matchExpressions: [{key: "disk", operator: "In", values: ["ssd", "nvme"]}]}}]' |
      kubectl replace -f -
