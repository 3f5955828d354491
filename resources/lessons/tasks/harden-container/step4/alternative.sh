kubectl get deployment status -o json | jq 'del(.metadata.resourceVersion)' | jq '.spec.template.spec |= (del(.hostPID)
  | .securityContext = {runAsUser: 65534, runAsGroup: 65534}
  | .volumes = [{name: "srv", emptyDir: {medium: "Memory"}}]
  | .containers[0] += {volumeMounts: [{name: "srv", mountPath: "/srv"}], securityContext:
    {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: ["ALL"]}}})' | kubectl replace -f -
