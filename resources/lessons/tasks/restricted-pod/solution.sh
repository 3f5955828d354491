cat >> worker.yaml <<'EOF'
        securityContext:
          runAsUser: 10001
          runAsNonRoot: true
EOF
kubectl apply -f worker.yaml
