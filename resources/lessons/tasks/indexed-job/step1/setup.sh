set -e
cat > convert.yaml <<'EOF'
apiVersion: batch/v1
kind: Job
metadata:
  name: convert
spec:
  completions: 5
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: convert
        image: busybox
        command: [sh, -c, 'echo part ${JOB_COMPLETION_INDEX:-unknown}; sleep 3; test "$JOB_COMPLETION_INDEX" != 1']
EOF
kubectl create -f convert.yaml
kubectl wait --for=condition=Complete job/convert --timeout=120s
