kubectl patch cronjob report -p 'spec: {jobTemplate: {spec: {concurrencyPolicy: Forbid}}}' || true
