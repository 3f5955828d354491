# Version 4 listens on 9090. The named port means the right number for each pod, on both sides of the connection.
kubectl -n shop patch networkpolicy storefront --type=json \
  -p '[{"op": "replace", "path": "/spec/egress/0/ports", "value": [{"port": "http"}]}]'
kubectl -n shop patch networkpolicy catalog --type=json \
  -p '[{"op": "replace", "path": "/spec/ingress/0/ports", "value": [{"port": "http"}]}]'
# nginx looks up its upstream when it starts, and the default deny cuts off DNS.
kubectl -n shop apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: dns }
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
          podSelector: { matchLabels: { k8s-app: kube-dns } }
      ports: [{ protocol: UDP, port: 53 }, { protocol: TCP, port: 53 }]
EOF
