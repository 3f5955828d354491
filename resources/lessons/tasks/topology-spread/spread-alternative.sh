kubectl get deployment web -o json | jq 'del(.metadata.resourceVersion)' | jq '.spec.strategy = {type: "Recreate"}
  | .spec.template.spec.topologySpreadConstraints = [{maxSkew: 1, topologyKey: "topology.kubernetes.io/zone",
      whenUnsatisfiable: "DoNotSchedule", labelSelector: {matchExpressions: [{key: "app", operator: "In",
        values: ["web"]}]}}]' |
  kubectl replace -f -
