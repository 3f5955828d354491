kubectl apply -f - <<'EOF'
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: 30 02 * * ?
  jobTemplate:
    spec:
      completionMode: Indexed
      completions: 1
      template:
        spec:
          restartPolicy: Never
          containers: [{name: send, image: "busybox:1.36", args: [sh, -c, "date; echo report sent"]}]
EOF
