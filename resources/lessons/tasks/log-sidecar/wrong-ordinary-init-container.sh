cat >> legacy.yaml <<'EOF'
      initContainers:
      - name: logs
        image: busybox
        command: [tail, -F, /var/log/app/app.log]
        volumeMounts:
        - {name: logs, mountPath: /var/log/app}
EOF
kubectl apply -f legacy.yaml
