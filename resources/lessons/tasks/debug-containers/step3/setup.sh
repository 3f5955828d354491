set -e
cat > export.yaml <<'EOF'
apiVersion: v1
kind: Pod
metadata:
  name: export
spec:
  restartPolicy: Never
  containers:
  - name: export
    image: busybox
    command: [sh, -c, 'echo the bucket is full; exit 1']
EOF
