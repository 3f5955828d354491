# A constraint without a selector counts no pods.
kubectl get deployment web -o json | jq 'del(.metadata.resourceVersion)' | jq '.spec.template.spec.topologySpreadConstraints = [{maxSkew: 1,
  topologyKey: "topology.kubernetes.io/zone", whenUnsatisfiable: "DoNotSchedule"}]' | kubectl replace -f -
