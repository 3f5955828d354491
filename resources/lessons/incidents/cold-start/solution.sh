# One patch, because it starts a rollout itself: the probe says when a new pod can serve,
# and the strategy keeps the old pods until then.
kubectl -n shop patch deployment storefront -p '
spec:
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    spec:
      containers:
        - name: storefront
          readinessProbe: {httpGet: {path: /ready, port: http}, periodSeconds: 2}'
kubectl -n shop rollout status deployment/storefront
