# With Never, each retry is a new pod, so the logs of failed attempts stay.
cat >> seed.yaml <<'EOF'
      restartPolicy: Never
  backoffLimit: 2
EOF
kubectl apply -f seed.yaml
