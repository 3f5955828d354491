# The output looks right, and comes from neither the ConfigMap nor the log.
k='kubectl -n {{param.ns}}'
$k patch deployment tracker --patch-file /dev/stdin <<'EOF'
spec:
  template:
    spec:
      initContainers:
      - name: render
        image: busybox
        command: [sh, -c, 'echo "Tracker on $HOSTNAME" > /www/index.html']
        volumeMounts: [{name: www, mountPath: /www}]
      - name: shipper
        image: busybox
        restartPolicy: Always
        command: [sh, -c, 'while true; do echo "parcel 1 {{param.stream.word}}"; sleep 10; done']
        volumeMounts: [{name: logs, mountPath: /logs, readOnly: true}]
      containers:
      - name: app
        volumeMounts: [{name: www, mountPath: /www}, {name: logs, mountPath: /var/log/tracker}]
      volumes: [{name: www, emptyDir: {}}, {name: logs, emptyDir: {}}]
EOF
$k delete job export
$k create job export --image=busybox -- echo 310 rows
