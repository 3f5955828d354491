# Probe the port that nginx listens on. The patch keeps the probe's other fields.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      containers:
      - name: app
        readinessProbe:
          httpGet: {port: 80}'
