kubectl label namespace monitoring pod-security.kubernetes.io/enforce=privileged
for namespace in shop reports; do
  kubectl label namespace $namespace pod-security.kubernetes.io/enforce-version=v1.35 pod-security.kubernetes.io/enforce=baseline
done
