kubectl get deployment status -o json | jq 'del(.metadata.resourceVersion)' | jq '.spec.template.spec |= (.volumes = [{name: "srv", emptyDir: {}}]
  | .containers[0] += {volumeMounts: [{name: "srv", mountPath: "/srv"}], securityContext: {runAsUser: 10001,
    allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: ["ALL"]}}})' | kubectl replace -f -
