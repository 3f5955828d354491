# Allows DNS by allowing everything.
kubectl -n shop patch networkpolicy storefront --type=json \
  -p '[{"op": "replace", "path": "/spec/egress/0/ports", "value": [{"port": "http"}]}]'
kubectl -n shop patch networkpolicy catalog --type=json \
  -p '[{"op": "replace", "path": "/spec/ingress/0/ports", "value": [{"port": "http"}]}]'
kubectl -n shop apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: out }
spec:
  podSelector: { matchLabels: { app: storefront } }
  policyTypes: [Egress]
  egress: [{}]
EOF
