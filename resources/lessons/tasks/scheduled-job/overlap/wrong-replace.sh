kubectl patch cronjob report -p 'spec: {concurrencyPolicy: Replace}'
