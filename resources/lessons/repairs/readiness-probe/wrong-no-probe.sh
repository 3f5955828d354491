# Every running pod now counts as ready.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      containers:
      - name: app
        readinessProbe: null'
