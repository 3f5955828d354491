# The warning that this prints lists what the running pod violates.
kubectl label namespace payments pod-security.kubernetes.io/enforce=restricted
# The standard demands all of these but runAsUser and readOnlyRootFilesystem.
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
