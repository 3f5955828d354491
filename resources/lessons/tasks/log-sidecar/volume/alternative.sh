kubectl patch deployment legacy -p '
spec:
  template:
    spec:
      volumes: [{name: shared, emptyDir: {medium: Memory, sizeLimit: 10Mi}}]
      containers:
        - name: busybox
          volumeMounts: [{name: shared, mountPath: /var/log/app}]'
