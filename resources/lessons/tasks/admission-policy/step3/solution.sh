cat >> policy.yaml <<'EOF'
  - expression: "!has(object.spec.externalIPs)"
EOF
kubectl apply -f policy.yaml
