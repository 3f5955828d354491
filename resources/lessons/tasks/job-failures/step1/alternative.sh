cat >> parse.yaml <<'EOF'
  podFailurePolicy:
    rules:
    - action: FailJob
      onExitCodes: {containerName: parse, operator: In, values: [65]}
EOF
kubectl delete job parse
kubectl apply -f parse.yaml
