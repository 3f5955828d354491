# restartPolicy: Always makes an init container a sidecar. Use your own name for the volume.
cat >> legacy.yaml <<'EOF'
      initContainers:
      - name: logs
        image: busybox
        restartPolicy: Always
        command: [tail, -F, /var/log/app/app.log]
        volumeMounts:
        - {name: logs, mountPath: /var/log/app}
EOF
kubectl apply -f legacy.yaml
