kubectl patch cronjob fetch -p 'spec: {jobTemplate: {spec: {activeDeadlineSeconds: 20, backoffLimit: 1, ttlSecondsAfterFinished: 3600}}}'
kubectl create job trial --from=cronjob/fetch
