set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
mkdir -p jobs
cat > jobs/validate.yaml <<'EOF'
apiVersion: batch/v1
kind: Job
metadata:
  name: validate
  namespace: {{param.ns}}
spec:
  template:
    spec:
      restartPolicy: OnFailure
      containers:
      - name: validate
        image: busybox
        command: [sh, -c, 'echo row 7 has no date; exit {{param.code}}']
EOF
{{#hard}}
cat > jobs/regions.yaml <<'EOF'
apiVersion: batch/v1
kind: Job
metadata:
  name: regions
  namespace: {{param.ns}}
spec:
  completionMode: Indexed
  completions: 4
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: regions
        image: busybox
        command: [sh, -c, 'test $JOB_COMPLETION_INDEX != {{param.shard}}']
EOF
{{/hard}}
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: batch/v1
kind: Job
metadata: {name: backfill}
spec:
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
      - {name: backfill, image: busybox, command: [sleep, '86400']}
---
apiVersion: batch/v1
kind: Job
metadata: {name: recount}
spec:
  suspend: true
  completions: 3
  template:
    spec:
      restartPolicy: Never
      containers:
      - {name: recount, image: busybox, command: [echo, counted]}
EOF
kubectl -n {{param.ns}} create cronjob sweep --image=busybox --schedule='30 3 * * 0' -- echo swept
remember job/backfill .metadata.uid -n {{param.ns}}
remember job/recount .metadata.uid -n {{param.ns}}
