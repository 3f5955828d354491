cat > probes.yaml <<'EOF'
startupProbe:
  httpGet: {path: /alive, port: 8000}
  initialDelaySeconds: 20
  failureThreshold: 10
livenessProbe:
  {{param.live.yaml}}
  periodSeconds: {{param.period}}
  initialDelaySeconds: 0
  failureThreshold: 2
readinessProbe: {httpGet: {path: /ready, port: 8000}, failureThreshold: 1, successThreshold: 2}
EOF
sed -i 's/8000/http/' probes.yaml
kubectl -n {{param.ns}} get deployment maps -o yaml | yq '.spec.template.spec.containers[0] *= load("probes.yaml")' |
  kubectl replace -f -
kubectl -n {{param.ns}} patch deployment tiles --type=json -p '
- {op: add, path: /spec/template/spec/containers/0/ports, value: [{name: web, containerPort: 80}]}
- {op: replace, path: /spec/template/spec/containers/0/livenessProbe/httpGet, value: {path: /index.html, port: web}}'
