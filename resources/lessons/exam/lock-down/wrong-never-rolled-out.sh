# Admission rejects the new pods, and the old privileged ones keep serving.
kubectl label namespace {{param.ns}} pod-security.kubernetes.io/{enforce,{{param.mode.label}}}=restricted
kubectl -n {{param.ns}} patch deployment receipts -p '
spec:
  template:
    spec:
      containers:
      - name: receipts
        securityContext: {privileged: null, readOnlyRootFilesystem: true, capabilities: {{param.extra.yaml}}}'
