cat >> parse.yaml <<'EOF'
  podFailurePolicy:
    rules:
    - action: FailJob
      onExitCodes: {operator: NotIn, values: [0]}
EOF
kubectl replace --force -f parse.yaml
