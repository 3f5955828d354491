kubectl -n payments patch deployment worker -p '
spec:
  template:
    spec:
      securityContext: {runAsUser: 10001, runAsGroup: 10001, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      volumes: [{name: tmp, emptyDir: {}}]
      containers:
        - name: busybox
          volumeMounts: [{name: tmp, mountPath: /tmp}]
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}'
kubectl -n payments rollout status deployment/worker
kubectl label namespace payments pod-security.kubernetes.io/{enforce=restricted,enforce-version=v1.36,warn=restricted}
