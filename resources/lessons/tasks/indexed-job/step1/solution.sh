cat >> convert.yaml <<'EOF'
  completionMode: Indexed
  parallelism: 2
EOF
kubectl replace --force -f convert.yaml
