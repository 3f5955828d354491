kubectl -n shop patch networkpolicy storefront --type=merge -p '
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels: {app: client}'
