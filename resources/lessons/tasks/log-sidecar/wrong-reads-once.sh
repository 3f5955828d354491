kubectl patch deployment legacy -p '
spec:
  template:
    spec:
      volumes:
        - {name: logs, emptyDir: {}}
      initContainers:
        - name: logs
          image: busybox
          restartPolicy: Always
          command: [sh, -c, "until cat /var/log/app/app.log; do sleep 1; done; sleep infinity"]
          volumeMounts:
            - {name: logs, mountPath: /var/log/app}
      containers:
        - name: busybox
          volumeMounts:
            - {name: logs, mountPath: /var/log/app}'
