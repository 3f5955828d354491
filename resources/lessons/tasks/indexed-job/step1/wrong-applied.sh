cat >> convert.yaml <<'EOF'
  completionMode: Indexed
  parallelism: 2
EOF
kubectl apply -f convert.yaml || true
