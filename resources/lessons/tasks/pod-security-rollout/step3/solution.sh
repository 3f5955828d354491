kubectl -n reports patch deployment exporter --type=json -p '[{"op": "remove", "path": "/spec/template/spec/hostPID"}]'
kubectl -n reports rollout status deployment/exporter
