# A second regular container has no order, and this one follows both files.
kubectl -n {{param.ns}} patch deployment tracker --patch-file /dev/stdin <<'EOF'
spec:
  template:
    spec:
      containers:
      - name: app
        volumeMounts: [{name: logs, mountPath: /var/log/tracker}]
      - name: shipper
        image: busybox
        command: [tail, -F, /logs/audit.log, /logs/events.log]
        volumeMounts: [{name: logs, mountPath: /logs}]
      volumes: [{name: logs, emptyDir: {}}]
EOF
