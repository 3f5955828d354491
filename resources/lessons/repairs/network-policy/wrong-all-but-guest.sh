kubectl -n shop patch networkpolicy storefront --type=merge -p '
spec:
  ingress:
  - from:
    - podSelector:
        matchExpressions:
        - {key: app, operator: NotIn, values: [guest]}
    ports:
    - port: 80'
