cat >> convert.yaml <<'EOF'
  completionMode: Indexed
  parallelism: 2
  backoffLimitPerIndex: 0
EOF
kubectl replace --force -f convert.yaml
