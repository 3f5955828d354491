k='kubectl -n {{param.ns}}'
# Containers share files through emptyDir volumes. An init container with restartPolicy Always is a sidecar.
# tail -F waits for the file, which app creates after shipper has started.
$k patch deployment tracker --patch-file /dev/stdin <<'EOF'
spec:
  template:
    spec:
      initContainers:
      - name: render
        image: busybox
        command: [sh, -c, 'sed "s/@POD@/$POD/" /template/index.html > /www/index.html']
        env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: {{param.value.path}}}}}
        volumeMounts:
        - {name: template, mountPath: /template}
        - {name: www, mountPath: /www}
      - name: shipper
        image: busybox
        restartPolicy: Always
        command: [tail, -n, '+1', -F, /logs/{{param.stream.file}}]
        volumeMounts:
        - {name: logs, mountPath: /logs, readOnly: true}
      containers:
      - name: app
        volumeMounts:
        - {name: www, mountPath: /www}
        - {name: logs, mountPath: /var/log/tracker}
      volumes:
      - {name: template, configMap: {name: tracker-page}}
      - {name: www, emptyDir: {}}
      - {name: logs, emptyDir: {}}
EOF
{{#hard}}
# A Job waits for its regular containers, and not for sidecars. Its template is immutable, so replace it.
$k delete job export
$k create -f - <<'EOF'
apiVersion: batch/v1
kind: Job
metadata: {name: export}
spec:
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      initContainers:
      - name: proxy
        image: busybox
        restartPolicy: Always
        command: [sh, -c, 'echo 310 rows > /tmp/index.html; exec httpd -f -p 9000 -h /tmp']
      containers:
      - name: export
        image: busybox
        command: [sh, -c, 'until wget -qO- localhost:9000; do sleep 2; done']
EOF
{{/hard}}
