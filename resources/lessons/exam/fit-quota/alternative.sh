kubectl -n {{param.ns}}-dev create -f - <<'EOF'
apiVersion: v1
kind: LimitRange
metadata: {name: sizes}
spec:
  limits:
  - type: Container
    max: {memory: 0.5Gi}
    default: {cpu: '0.2', memory: 128Mi}
    defaultRequest: {cpu: '0.05', memory: 64Mi}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: team}
spec:
  hard: {cpu: 1000m, limits.memory: 2048Mi, {{param.count.spelling}}: {{param.count.value}}}
EOF
kubectl -n {{param.ns}}-dev delete pods -l app=sandbox
# Requests that are left out equal the limits.
kubectl -n {{param.ns}} patch deployment grades --type=json -p '
- op: replace
  path: /spec/template/spec/containers/0/resources
  value: {limits: {cpu: {{param.cpu.share}}, memory: {{param.memory.half}}}}'
