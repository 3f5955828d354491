cat >> legacy.yaml <<'EOF'
        volumeMounts:
        - {name: logs, mountPath: /var/log/app/app.log}
      volumes:
      - {name: logs, emptyDir: {}}
EOF
kubectl apply -f legacy.yaml
