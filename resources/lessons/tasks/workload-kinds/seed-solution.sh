kubectl apply -f - <<'EOF'
apiVersion: batch/v1
kind: Job
metadata: {name: seed}
spec:
  backoffLimit: 2
  template:
    spec:
      # Each retry is a new pod, so the logs of failed attempts stay.
      restartPolicy: Never
      containers:
      - name: seed
        image: redis:7
        command: [redis-cli, -h, store-0.store, set, schema, '1']
EOF
