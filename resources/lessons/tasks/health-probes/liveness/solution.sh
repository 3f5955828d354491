cat >> web.yaml <<'EOF'
        livenessProbe:
          httpGet: {path: /healthz, port: 80}
          periodSeconds: 5
EOF
kubectl apply -f web.yaml
