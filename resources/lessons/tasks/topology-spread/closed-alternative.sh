# Nodes outside the pod's node affinity do not count either.
kubectl get deployment web -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms =
    [{matchExpressions: [{key: "topology.kubernetes.io/zone", operator: "NotIn", values: ["c"]}]}]' |
      kubectl replace -f -
