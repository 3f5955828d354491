kubectl get deployment cache -o json | jq 'del(.metadata.resourceVersion)' | jq '.spec.strategy.rollingUpdate.maxUnavailable = 1
  | .spec.template.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution = [{weight: 100,
      podAffinityTerm: {labelSelector: {matchLabels: {app: "cache"}}, topologyKey: "kubernetes.io/hostname"}}]' |
        kubectl replace -f -
