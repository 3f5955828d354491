kubectl get deployment cache -o json | jq 'del(.metadata.resourceVersion)' | jq '
  .spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution = [{
      labelSelector: {matchExpressions: [{key: "app", operator: "In", values: ["cache"]}]},
      topologyKey: "kubernetes.io/hostname"}]' | kubectl replace -f -
