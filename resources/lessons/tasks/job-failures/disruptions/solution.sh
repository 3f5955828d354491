cat >> parse.yaml <<'EOF'
    - action: Ignore
      onPodConditions: [{type: DisruptionTarget}]
EOF
kubectl replace --force -f parse.yaml
