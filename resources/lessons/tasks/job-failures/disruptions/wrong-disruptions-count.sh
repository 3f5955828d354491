cat >> parse.yaml <<'EOF'
    - action: Count
      onPodConditions: [{type: DisruptionTarget}]
EOF
kubectl replace --force -f parse.yaml
