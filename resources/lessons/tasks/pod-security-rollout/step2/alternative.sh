for namespace in shop reports monitoring; do
  if kubectl label namespace $namespace pod-security.kubernetes.io/enforce=baseline --dry-run=server 2>&1 | grep -q Warning; then
    echo $namespace
  fi >> /root/violations.txt
done
