# Ignored failures are retried without a limit.
sed -i 's/OnFailure/Never/' jobs/validate.yaml
cat >> jobs/validate.yaml <<'EOF'
  backoffLimit: {{param.retries}}
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions: [{type: DisruptionTarget}]
    - action: FailJob
      onExitCodes: {operator: In, values: [{{param.code}}]}
    - action: Ignore
      onExitCodes: {operator: NotIn, values: [{{param.code}}]}
EOF
kubectl create -f jobs/validate.yaml
kubectl -n {{param.ns}} patch job backfill -p '{"spec": {"suspend": true}}'
kubectl -n {{param.ns}} patch job recount -p '{"spec": {"suspend": false, "parallelism": 3}}'
kubectl -n {{param.ns}} patch cronjob sweep -p '
spec: {jobTemplate: {spec: {ttlSecondsAfterFinished: {{param.ttl.seconds}}}}}'
echo '  backoffLimitPerIndex: 0' >> jobs/regions.yaml
kubectl create -f jobs/regions.yaml
