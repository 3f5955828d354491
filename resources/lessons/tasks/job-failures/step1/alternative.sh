sed -i 's/OnFailure/Never/' parse.yaml
cat >> parse.yaml <<'EOF'
  backoffLimit: 2
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions: [{type: DisruptionTarget}]
    - action: FailJob
      onExitCodes: {containerName: parse, operator: In, values: [65]}
EOF
kubectl delete job parse
kubectl apply -f parse.yaml
