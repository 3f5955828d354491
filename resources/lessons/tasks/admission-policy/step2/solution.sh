cat >> policy.yaml <<'EOF'
  - expression: "object.spec.type != 'NodePort'"
EOF
kubectl apply -f policy.yaml
