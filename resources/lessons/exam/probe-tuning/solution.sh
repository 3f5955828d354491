# The time to start is periodSeconds times failureThreshold: 100 seconds. The other probes begin after it.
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
          httpGet: {path: /ready, port: 8000}
          periodSeconds: 3
          failureThreshold: 1
          successThreshold: 2'
{{#hard}}
# This nginx serves only /, over plain HTTP.
kubectl -n {{param.ns}} patch deployment tiles --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/livenessProbe/httpGet, value: {path: /, port: 80}}'
{{/hard}}
