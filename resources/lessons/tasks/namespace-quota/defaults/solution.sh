# "default" is the limit, and "defaultRequest" the request.
cat >> defaults.yaml <<'EOF'
    defaultRequest: {memory: 64Mi}
    default: {memory: 128Mi}
EOF
kubectl apply -f defaults.yaml
