kubectl patch cronjob report -p 'spec: {completions: 3, parallelism: 2}' || true
