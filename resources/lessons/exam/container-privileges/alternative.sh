kubectl -n {{param.ns}} get deployment/prints -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec |= (
    .securityContext = {runAsUser: 1100, runAsGroup: 1100, fsGroup: {{param.group}}, supplementalGroups: [7000]} |
    .containers[].securityContext =
      {runAsNonRoot: true, allowPrivilegeEscalation: false, seccompProfile: {type: "RuntimeDefault"}} |
    .containers[1].securityContext.runAsUser = 1200)' |
  kubectl replace -f -
kubectl -n {{param.ns}} get deployment/agent -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec.containers[0].securityContext =
    {runAsUser: 0, allowPrivilegeEscalation: false, capabilities: {drop: (["CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID",
      "KILL", "SETGID", "SETUID", "SETPCAP", "NET_BIND_SERVICE", "NET_RAW", "SYS_CHROOT", "MKNOD", "AUDIT_WRITE",
      "SETFCAP"] - ["{{param.need.capability}}"])}}' |
  kubectl replace -f -
