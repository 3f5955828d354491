sed -i 's/OnFailure/Never/' parse.yaml
cat >> parse.yaml <<'EOF'
  backoffLimit: 2
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions: [{type: DisruptionTarget}]
    - action: FailJob
      onExitCodes: {operator: NotIn, values: [0]}
EOF
kubectl replace --force -f parse.yaml
