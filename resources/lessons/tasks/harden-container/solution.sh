# The command writes below /srv, so that directory needs a volume.
kubectl patch deployment status -p '
spec:
  template:
    spec:
      hostPID: false
      containers:
        - name: status
          securityContext:
            privileged: false
            runAsNonRoot: true
            runAsUser: 10001
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            readOnlyRootFilesystem: true
          volumeMounts: [{name: page, mountPath: /srv/www}]
      volumes: [{name: page, emptyDir: {}}]'
