kubectl patch cronjob fetch -p 'spec: {jobTemplate: {spec: {template: {spec: {activeDeadlineSeconds: 20}}, backoffLimit: 1}}}'
