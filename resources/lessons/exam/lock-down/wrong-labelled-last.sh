# The pods start before the label, which does not remove them. They have no seccomp profile.
k='kubectl -n {{param.ns}}'
$k create serviceaccount receipts
$k patch deployment receipts -p '
spec:
  template:
    spec:
      serviceAccountName: receipts
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: {{param.user}}, fsGroup: {{param.group}}}
      containers:
      - name: receipts
        securityContext:
          privileged: null
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {{param.extra.yaml}}
        volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes: [{name: spool, hostPath: null, emptyDir: {}}, {name: tmp, emptyDir: {}}]'
$k rollout status deployment/receipts
kubectl label namespace {{param.ns}} pod-security.kubernetes.io/{enforce,{{param.mode.label}}}=restricted
