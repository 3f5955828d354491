kubectl patch deployment legacy -p '
spec:
  template:
    spec:
      volumes: [{name: shared, emptyDir: {medium: Memory, sizeLimit: 10Mi}}]
      containers:
        - name: logs
          image: busybox:1.36
          command: [sh, -c, "until [ -f /in/app.log ]; do sleep 1; done; exec tail -n +1 -f /in/app.log"]
          volumeMounts: [{name: shared, mountPath: /in, readOnly: true}]
        - name: busybox
          volumeMounts: [{name: shared, mountPath: /var/log/app}]'
