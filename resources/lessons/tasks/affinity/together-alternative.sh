kubectl get deployment web -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution = [{namespaces: ["default"],
    labelSelector: {matchExpressions: [{key: "app", operator: "In", values: ["cache"]}]},
    topologyKey: "kubernetes.io/hostname"}]' | kubectl replace -f -
