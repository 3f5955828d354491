# Fix the workload first. Otherwise its next pod is rejected.
kubectl -n reports patch deployment exporter --type=json -p '[{"op": "remove", "path": "/spec/template/spec/hostPID"}]'
kubectl -n reports rollout status deployment/exporter
kubectl label namespace shop reports pod-security.kubernetes.io/enforce=baseline pod-security.kubernetes.io/enforce-version=v1.35
