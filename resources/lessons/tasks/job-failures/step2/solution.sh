kubectl patch cronjob fetch -p 'spec: {jobTemplate: {spec: {activeDeadlineSeconds: 20, backoffLimit: 1}}}'
