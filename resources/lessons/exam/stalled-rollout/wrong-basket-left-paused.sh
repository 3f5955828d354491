# Restores the image, but leaves later changes blocked.
k='kubectl -n {{param.ns}}'
$k patch deployment checkout -p '
spec:
  progressDeadlineSeconds: 90
  strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: {{param.down}}}}
  template:
    spec:
      containers:
      - {name: web, readinessProbe: {httpGet: {path: /, port: 80}}}'
$k rollout resume deployment/checkout
$k set image deployment/basket web=nginx:1.26
$k rollout status deployment/checkout --timeout=60s
