kubectl get deployment web -o json | jq 'del(.metadata.resourceVersion)' | jq '.spec.template.spec.topologySpreadConstraints = [{maxSkew: 1,
  topologyKey: "topology.kubernetes.io/zone", whenUnsatisfiable: "ScheduleAnyway",
    labelSelector: {matchLabels: {app: "web"}},
  matchLabelKeys: ["pod-template-hash"]}]' | kubectl replace -f -
