kubectl apply -f - <<'EOF'
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: 30 02 * * ?
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      completionMode: Indexed
      completions: 3
      parallelism: 2
      template:
        spec:
          restartPolicy: Never
          containers: [{name: send, image: "busybox:1.36", args: [sh, -c, "date; echo report sent"]}]
EOF
kubectl get cronjob report -o json |
  jq '{apiVersion, kind: "Job", metadata: {name: "trial"}, spec: .spec.jobTemplate.spec}' | kubectl create -f -
