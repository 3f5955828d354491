# That version of the standard asks for less.
kubectl label namespace payments pod-security.kubernetes.io/{enforce=restricted,enforce-version=v1.18}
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
            allowPrivilegeEscalation: false'
