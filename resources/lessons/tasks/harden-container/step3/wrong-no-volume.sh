kubectl get deployment status -o json | jq 'del(.metadata.resourceVersion)' | jq '.spec.template.spec |= (del(.hostPID)
  | .containers[0].securityContext = {runAsUser: 10001, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true,
    capabilities: {drop: ["ALL"]}})' | kubectl replace -f -
