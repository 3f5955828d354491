# The strategy still stops both old pods at once.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      containers:
        - name: storefront
          readinessProbe: {httpGet: {path: /ready, port: http}, periodSeconds: 2}'
