kubectl patch deployment legacy -p '
spec:
  template:
    spec:
      volumes:
        - {name: logs, hostPath: {path: /srv/logs}}
        - {name: unused, emptyDir: {}}
      initContainers:
        - name: logs
          image: busybox
          restartPolicy: Always
          command: [tail, -F, /var/log/app/app.log]
          volumeMounts:
            - {name: logs, mountPath: /var/log/app}
      containers:
        - name: busybox
          volumeMounts:
            - {name: logs, mountPath: /var/log/app}'
