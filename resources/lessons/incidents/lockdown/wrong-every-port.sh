# Without ports, a rule opens all of them.
kubectl -n shop patch networkpolicy storefront --type=json \
  -p '[{"op": "remove", "path": "/spec/egress/0/ports"}]'
kubectl -n shop patch networkpolicy catalog --type=json \
  -p '[{"op": "remove", "path": "/spec/ingress/0/ports"}]'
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
