# A failure policy looks at failed pods, so the kubelet must not restart their containers.
sed -i 's/OnFailure/Never/' jobs/validate.yaml
cat >> jobs/validate.yaml <<'EOF'
  backoffLimit: {{param.retries}}
  podFailurePolicy:
    rules:
{{#hard}}
    - action: Ignore
      onPodConditions: [{type: DisruptionTarget}]
{{/hard}}
    - action: FailJob
      onExitCodes: {operator: In, values: [{{param.code}}]}
EOF
kubectl create -f jobs/validate.yaml
# Suspending a Job deletes its running pods, and keeps its progress.
kubectl -n {{param.ns}} patch job backfill -p '{"spec": {"suspend": true}}'
kubectl -n {{param.ns}} patch job recount -p '{"spec": {"suspend": false, "parallelism": 3}}'
kubectl -n {{param.ns}} patch cronjob sweep -p '
spec: {jobTemplate: {spec: {ttlSecondsAfterFinished: {{param.ttl.seconds}}}}}'
{{#hard}}
# With a limit for each index, one failure does not end the others.
echo '  backoffLimitPerIndex: 0' >> jobs/regions.yaml
kubectl create -f jobs/regions.yaml
{{/hard}}
