for namespace in shop reports monitoring; do
  kubectl patch namespace $namespace -p '{"metadata": {"labels": {"pod-security.kubernetes.io/warn": "baseline",
    "pod-security.kubernetes.io/audit": "baseline", "pod-security.kubernetes.io/audit-version": "v1.35"}}}'
done
