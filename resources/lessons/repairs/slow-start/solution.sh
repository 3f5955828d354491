# The startup probe allows 30 attempts, 2 seconds apart. The liveness probe begins only after it succeeds.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      containers:
      - name: app
        startupProbe:
          httpGet: {path: /, port: 80}
          periodSeconds: 2
          failureThreshold: 30'
