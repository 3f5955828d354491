# Runs a task until it has succeeded three times.
apiVersion: batch/v1
kind: Job
metadata:
  name: example-job
spec:
  completions: 3
  parallelism: 2
  backoffLimit: 4 # The Job fails after this many retries.
  template:
    spec:
      restartPolicy: Never # Or OnFailure. A Job does not allow Always.
      containers:
      - name: task
        image: busybox:1.36
        command: [sh, -c, 'echo Done on $HOSTNAME']
