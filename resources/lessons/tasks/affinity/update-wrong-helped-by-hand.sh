# The next update is stuck again.
kubectl scale deployment cache --replicas=0
kubectl get deployment cache -o json | jq '.spec.replicas = 2 | del(.metadata.resourceVersion)
  | .spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution = [{
      labelSelector: {matchLabels: {app: "cache"}}, topologyKey: "kubernetes.io/hostname"}]' | kubectl replace -f -
