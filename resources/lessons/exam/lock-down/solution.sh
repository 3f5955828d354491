k='kubectl -n {{param.ns}}'
kubectl label namespace {{param.ns}} pod-security.kubernetes.io/{enforce,{{param.mode.label}}}=restricted
$k create serviceaccount receipts
# The standard forbids hostPath and privileged, and requires the other settings here except the read-only root.
# fsGroup owns the volumes and their new files. The command also writes to /tmp.
$k patch deployment receipts -p '
spec:
  template:
    spec:
      serviceAccountName: receipts
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: {{param.user}}
        fsGroup: {{param.group}}
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: receipts
        securityContext:
          privileged: null
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {{param.extra.yaml}}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
      volumes:
      - {name: spool, hostPath: null, emptyDir: {}}
      - {name: tmp, emptyDir: {}}'
