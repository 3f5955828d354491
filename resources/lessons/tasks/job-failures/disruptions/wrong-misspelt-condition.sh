cat >> parse.yaml <<'EOF'
    - action: Ignore
      onPodConditions: [{type: Disruption}]
EOF
kubectl replace --force -f parse.yaml
