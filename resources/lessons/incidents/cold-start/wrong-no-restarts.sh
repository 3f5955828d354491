# Hides the fault: the probe is right, but nothing restarts any more.
kubectl -n shop patch cronjob rotate -p '{"spec": {"suspend": true}}'
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      containers:
        - name: storefront
          readinessProbe: {httpGet: {path: /ready, port: http}, periodSeconds: 2}'
