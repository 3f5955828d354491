kubectl patch namespace {{param.ns}} -p 'metadata: {labels: {pod-security.kubernetes.io/enforce: baseline,
  pod-security.kubernetes.io/enforce-version: v1.35}}'
kubectl -n {{param.ns}} get deployments {{param.names.bad}} signup -o name > answers/violations.txt
kubectl -n {{param.ns}} get deployment/signup -o json | jq 'del(.metadata.resourceVersion)' |
  jq 'del(.spec.template.spec.containers[0].ports)' |
  kubectl replace -f -
kubectl -n {{param.ns}} expose deployment signup --type=NodePort --port=8088 --target-port=80
kubectl -n {{param.ns}} patch service signup -p 'spec: {ports: [{port: 8088, nodePort: {{param.nodePort}}}]}'
kubectl -n {{param.ns}} get deployment/{{param.names.bad}} -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec |= (.volumes = [{name: "cache", emptyDir: {medium: "Memory"}}] |
    .initContainers[0].securityContext = {capabilities: {drop: ["ALL"]}})' |
  kubectl replace -f -
yq -o json census.yaml | jq '.spec.template.spec |= (
  .securityContext = {runAsNonRoot: true, runAsUser: 65534, seccompProfile: {type: "RuntimeDefault"}} |
  .containers[0].securityContext = {allowPrivilegeEscalation: false, capabilities: {drop: ["ALL"]}})' |
  kubectl apply -f -
