# tiles stays up longer, and its probe still fails.
kubectl -n {{param.ns}} patch deployment maps -p '
spec:
  template:
    spec:
      containers:
      - name: maps
        startupProbe: {httpGet: {path: /alive, port: 8000}, failureThreshold: 10}
        livenessProbe: { {{param.live.yaml}}, periodSeconds: {{param.period}}, failureThreshold: 2}
        readinessProbe: {httpGet: {path: /ready, port: 8000}, failureThreshold: 1, successThreshold: 2}'
kubectl -n {{param.ns}} patch deployment tiles --type=json -p '
- {op: add, path: /spec/template/spec/containers/0/livenessProbe/failureThreshold, value: 40}'
