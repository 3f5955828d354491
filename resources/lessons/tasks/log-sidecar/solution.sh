# restartPolicy: Always makes an init container a sidecar. tail -F waits for the file, which does not exist yet.
# Both containers mount the volume: each has a file system of its own.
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
          command: [tail, -F, /var/log/app/app.log]
          volumeMounts:
            - {name: logs, mountPath: /var/log/app}
      containers:
        - name: busybox
          volumeMounts:
            - {name: logs, mountPath: /var/log/app}'
