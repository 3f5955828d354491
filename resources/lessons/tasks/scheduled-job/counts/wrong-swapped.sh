kubectl patch cronjob report -p 'spec: {jobTemplate: {spec: {completions: 2, parallelism: 3}}}'
