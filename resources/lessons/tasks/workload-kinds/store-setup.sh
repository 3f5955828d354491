set -e
cat > store.yaml <<'EOF'
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: store
spec:
  serviceName: store
  replicas: 2
  selector:
    matchLabels: {app: store}
  template:
    metadata:
      labels: {app: store}
    spec:
      containers:
      - name: redis
        image: redis:7
        volumeMounts:
        - {name: data, mountPath: /data}
EOF
