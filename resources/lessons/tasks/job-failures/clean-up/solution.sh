kubectl patch cronjob fetch -p 'spec: {jobTemplate: {spec: {ttlSecondsAfterFinished: 3600}}}'
