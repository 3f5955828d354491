# The readiness command only opens a connection, and never requests /ready.
kubectl -n {{param.ns}} patch deployment maps -p '
spec:
  template:
    spec:
      containers:
      - name: maps
        startupProbe:
          httpGet: {path: /alive, port: 8000}
          periodSeconds: 5
          failureThreshold: 20
        livenessProbe:
          {{param.live.yaml}}
          periodSeconds: {{param.period}}
          failureThreshold: 2
        readinessProbe:
          exec: {command: [nc, -z, localhost, "8000"]}
          periodSeconds: 3
          failureThreshold: 1
          successThreshold: 2'
kubectl -n {{param.ns}} patch deployment tiles --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/livenessProbe/httpGet, value: {path: /, port: 80}}'
