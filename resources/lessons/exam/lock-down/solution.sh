k='kubectl -n {{param.ns}}'
kubectl label namespace {{param.ns}} pod-security.kubernetes.io/{enforce,{{param.mode.label}}}=restricted
$k create serviceaccount receipts
{{#hard}}# The standard forbids hostPath and privileged, and requires the other settings here except the read-only root.
# fsGroup owns the volumes and their new files. The command also writes to /tmp.{{/hard}}{{#standard}}# The standard forbids hostPath and privileged. fsGroup owns the volumes and their new files.{{/standard}}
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
{{#hard}}
          readOnlyRootFilesystem: true
          capabilities: {{param.extra.yaml}}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
{{/hard}}
{{#standard}}
          capabilities: {drop: [ALL]}
{{/standard}}
      volumes:
      - {name: spool, hostPath: null, emptyDir: {}}{{#hard}}
      - {name: tmp, emptyDir: {}}{{/hard}}'
