sed -i 's/OnFailure/Never/' parse.yaml
cat >> parse.yaml <<'EOF'
  backoffLimit: 2
  podFailurePolicy:
    rules:
    - action: Count
      onPodConditions: [{type: DisruptionTarget}]
    - action: FailJob
      onExitCodes: {operator: In, values: [65]}
EOF
kubectl replace --force -f parse.yaml
