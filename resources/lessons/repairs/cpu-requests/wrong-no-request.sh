# The pods fit, and nothing is reserved for them.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      containers:
      - name: app
        resources: null'
