cat >> web.yaml <<'EOF'
        readinessProbe:
          httpGet: {path: /ready, port: 80}
          periodSeconds: 5
EOF
kubectl apply -f web.yaml
