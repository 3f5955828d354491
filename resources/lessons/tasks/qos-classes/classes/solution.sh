cat >> cache.yaml <<'EOF'
    resources:
      requests: {cpu: 50m, memory: 64Mi}
      limits: {cpu: 50m, memory: 64Mi}
EOF
kubectl apply -f cache.yaml
