# A delay in place of a startup probe, and no probe in place of a correct one.
kubectl -n {{param.ns}} patch deployment maps -p '
spec:
  template:
    spec:
      containers:
      - name: maps
        livenessProbe:
          {{param.live.yaml}}
          initialDelaySeconds: {{param.budget}}
          periodSeconds: {{param.period}}
          failureThreshold: 2
        readinessProbe: {httpGet: {path: /ready, port: 8000}, failureThreshold: 1, successThreshold: 2}'
kubectl -n {{param.ns}} patch deployment tiles --type=json -p '
- {op: remove, path: /spec/template/spec/containers/0/livenessProbe}'
