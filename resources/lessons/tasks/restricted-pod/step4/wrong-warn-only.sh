kubectl label namespace payments pod-security.kubernetes.io/warn=restricted
kubectl -n payments patch deployment worker -p '
spec:
  template:
    spec:
      containers:
        - name: busybox
          securityContext:
            runAsUser: 10001
            runAsNonRoot: true
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}'
