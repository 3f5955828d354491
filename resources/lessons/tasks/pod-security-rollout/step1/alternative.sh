for namespace in shop reports monitoring; do
  kubectl patch namespace $namespace -p '{"metadata": {"labels": {"pod-security.kubernetes.io/warn": "baseline",
    "pod-security.kubernetes.io/audit": "baseline", "pod-security.kubernetes.io/audit-version": "v1.35"}}}'
  if kubectl label namespace $namespace pod-security.kubernetes.io/enforce=baseline --dry-run=server 2>&1 | grep -q Warning; then
    echo $namespace
  fi >> /root/violations.txt
done
