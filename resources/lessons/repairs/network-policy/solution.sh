# Match the label that client has. Without a protocol, the port is TCP.
kubectl -n shop patch networkpolicy storefront --type=merge -p '
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels: {app: client}
    ports:
    - port: 80'
