# Suspends the restarts while it works, and uses a startup probe.
kubectl -n shop patch cronjob rotate -p '{"spec": {"suspend": true}}'
kubectl -n shop patch deployment storefront -p '
spec:
  strategy:
    rollingUpdate: {maxSurge: 100%, maxUnavailable: 1}
  template:
    spec:
      containers:
        - name: storefront
          startupProbe: {exec: {command: [test, -f, /tmp/index.html]}, periodSeconds: 1, failureThreshold: 60}'
kubectl -n shop rollout status deployment/storefront
kubectl -n shop patch cronjob rotate -p '{"spec": {"suspend": false}}'
