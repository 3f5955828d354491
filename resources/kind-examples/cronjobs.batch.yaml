# Starts a Job every five minutes.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: example-cronjob
spec:
  schedule: '*/5 * * * *' # Minute, hour, day of the month, month, day of the week.
  concurrencyPolicy: Forbid # No Job starts while the last one still runs.
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: task
            image: busybox:1.36
            command: [date]
