set -e
cat > parse.yaml <<'EOF'
apiVersion: batch/v1
kind: Job
metadata:
  name: parse
spec:
  template:
    spec:
      restartPolicy: OnFailure
      containers:
      - name: parse
        image: busybox
        command: [sh, -c, 'echo line 7 is malformed; exit 65']
EOF
kubectl create -f parse.yaml
sleep 15
