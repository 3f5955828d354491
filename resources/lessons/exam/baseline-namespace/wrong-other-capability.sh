# Baseline does not allow NET_RAW either. The pod starts before the label is set, and so keeps running.
kubectl label --dry-run=server namespace {{param.ns}} pod-security.kubernetes.io/enforce=baseline
printf '%s\n' signup {{param.names.bad}} > answers/violations.txt
kubectl -n {{param.ns}} patch deployment signup --type=json -p '
- {op: remove, path: /spec/template/spec/containers/0/ports/0/hostPort}'
kubectl -n {{param.ns}} create service nodeport signup --tcp=80:80 --node-port={{param.nodePort}}
kubectl -n {{param.ns}} patch deployment {{param.names.bad}} --type=json -p '
- {op: replace, path: /spec/template/spec/initContainers/0/securityContext, value: {capabilities: {add: [NET_RAW]}}}
- {op: replace, path: /spec/template/spec/volumes/0, value: {name: cache, emptyDir: {}}}'
kubectl -n {{param.ns}} rollout status deployment/{{param.names.bad}}
kubectl label namespace {{param.ns}} pod-security.kubernetes.io/enforce=baseline \
  pod-security.kubernetes.io/enforce-version=v1.35
cat >> census.yaml <<'EOF'
        securityContext:
          runAsNonRoot: true
          runAsUser: 1000
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
EOF
kubectl create -f census.yaml
