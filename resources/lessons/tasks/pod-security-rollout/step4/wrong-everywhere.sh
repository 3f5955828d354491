kubectl -n reports patch deployment exporter -p '{"spec": {"template": {"spec": {"hostPID": false}}}}'
kubectl label namespace shop reports monitoring pod-security.kubernetes.io/enforce=baseline pod-security.kubernetes.io/enforce-version=v1.35
