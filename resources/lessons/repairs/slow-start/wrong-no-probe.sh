# A container that hangs would stay that way.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      containers:
      - name: app
        livenessProbe: null'
