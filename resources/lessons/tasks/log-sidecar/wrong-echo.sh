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
          command: [sh, -c, "while true; do echo order accepted by $HOSTNAME: $RANDOM; sleep 3; done"]
          volumeMounts:
            - {name: logs, mountPath: /var/log/app}
      containers:
        - name: busybox
          volumeMounts:
            - {name: logs, mountPath: /var/log/app}'
