# A new ServiceAccount still gets a token by default.
k='kubectl -n {{param.ns}}'
kubectl label namespace {{param.ns}} pod-security.kubernetes.io/{enforce,{{param.mode.label}}}=restricted
$k create serviceaccount receipts
$k patch deployment receipts -p '
spec:
  template:
    spec:
      serviceAccountName: receipts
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
