# Hardens the container, and adds a privileged init container.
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
kubectl patch deployment status -p '
spec:
  template:
    spec:
      initContainers:
        - {name: prepare, image: busybox, command: [chmod, "777", /srv/www], securityContext: {privileged: true},
           volumeMounts: [{name: page, mountPath: /srv/www}]}'
