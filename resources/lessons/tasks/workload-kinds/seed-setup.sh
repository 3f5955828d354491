set -e
cat > seed.yaml <<'EOF'
apiVersion: batch/v1
kind: Job
metadata:
  name: seed
spec:
  template:
    spec:
      containers:
      - name: seed
        image: redis:7
        command: [redis-cli, -h, store-0.store, set, schema, '1']
EOF
