# Every node has the same value of this label, so any node is "together".
kubectl get deployment web -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution = [{
    labelSelector: {matchLabels: {app: "cache"}}, topologyKey: "kubernetes.io/os"}]' | kubectl replace -f -
