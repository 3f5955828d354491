cat >> parse.yaml <<'EOF'
  podFailurePolicy:
    rules:
    - action: FailJob
      onExitCodes: {operator: In, values: [65]}
EOF
