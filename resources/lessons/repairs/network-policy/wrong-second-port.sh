# Opens port 443 too.
kubectl -n shop patch networkpolicy storefront --type=merge -p '
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels: {app: client}
    ports:
    - port: 80
    - port: 443'
