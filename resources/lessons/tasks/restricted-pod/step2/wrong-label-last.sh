# The pod runs, but its replacement would be rejected.
kubectl -n payments patch deployment worker -p '
spec:
  template:
    spec:
      containers: [{name: busybox, securityContext: {runAsUser: 10001, readOnlyRootFilesystem: true}}]'
kubectl -n payments rollout status deployment/worker
kubectl label namespace payments pod-security.kubernetes.io/enforce=restricted
