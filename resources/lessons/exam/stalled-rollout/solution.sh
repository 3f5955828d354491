k='kubectl -n {{param.ns}}'
# The quota is full, so an old pod has to go before a new one can start.
$k patch deployment checkout -p '
spec:
  progressDeadlineSeconds: 90
  strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: {{param.down}}}}
  template:
    spec:
      containers:
      - {name: web, readinessProbe: {httpGet: {path: /, port: 80}}}'
$k rollout resume deployment/checkout
{{#hard}}
# A paused Deployment cannot be undone. Restore its template, then resume it.
$k set image deployment/basket web=nginx:1.26
$k rollout resume deployment/basket
{{/hard}}
$k rollout status deployment/checkout --timeout=60s
