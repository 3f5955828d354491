kubectl patch cronjob report -p '
spec:
  jobTemplate:
    spec: {completions: 3, parallelism: 2}'
