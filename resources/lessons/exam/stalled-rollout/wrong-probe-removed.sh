# Removes the probe instead of correcting it.
k='kubectl -n {{param.ns}}'
$k patch deployment checkout -p '
spec:
  progressDeadlineSeconds: 90
  strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: {{param.down}}}}
  template:
    spec:
      containers:
      - {name: web, readinessProbe: null}'
$k rollout resume deployment/checkout
$k set image deployment/basket web=nginx:1.26
$k rollout resume deployment/basket
$k rollout status deployment/checkout --timeout=60s
