k='kubectl -n {{param.ns}}'
# The deadline and the retries belong to the Job, so they go in jobTemplate.spec.
$k apply -f - <<'EOF'
apiVersion: batch/v1
kind: CronJob
metadata: {name: digest}
spec:
  schedule: '{{param.when.cron}}'
  timeZone: Europe/Lisbon
  concurrencyPolicy: {{param.overlap.policy}}
  successfulJobsHistoryLimit: 2
  failedJobsHistoryLimit: 4
  jobTemplate:
    spec:
      activeDeadlineSeconds: {{param.deadline}}
      backoffLimit: 1
      template:
        spec:
          restartPolicy: Never
          containers:
          - {name: digest, image: busybox, command: [echo, digest, sent]}
EOF
$k create job digest-manual --from=cronjob/digest
{{#hard}}
# An Indexed Job gives each pod its number in JOB_COMPLETION_INDEX.
$k apply -f - <<'EOF'
apiVersion: batch/v1
kind: Job
metadata: {name: reindex}
spec:
  completionMode: Indexed
  completions: {{param.shards}}
  parallelism: 2
  template:
    spec:
      restartPolicy: Never
      containers:
      - {name: reindex, image: busybox, command: [sh, -c, 'echo shard $JOB_COMPLETION_INDEX']}
EOF
# A toleration without a key or effect matches every taint.
$k apply -f - <<'EOF'
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: node-stats}
spec:
  selector:
    matchLabels: {app: node-stats}
  template:
    metadata:
      labels: {app: node-stats}
    spec:
      tolerations:
      - operator: Exists
      containers:
      - name: stats
        image: busybox
        command: [sleep, infinity]
        env:
        - {name: INTERVAL, value: '30'}
        volumeMounts:
        - {name: logs, mountPath: /host/log, readOnly: true}
      volumes:
      - {name: logs, hostPath: {path: /var/log}}
EOF
$k delete pod node-stats --ignore-not-found
{{/hard}}
