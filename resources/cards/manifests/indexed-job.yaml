goal: Create a Job `<name>` of `busybox:1.37` with <count> completions, whose pods each get their own index.
command: kubectl apply
level: 3
minutes: 2
topics: [ckad/workloads]
view: controllers
check: conforms job/<name> 'want(main.image; "busybox:1.37"), want(.spec.completions; <count>), want(.spec.completionMode; "Indexed")'
manifest: |-
  apiVersion: batch/v1
  kind: Job
  metadata:
    name: <name>
  spec:
    completionMode: Indexed
    completions: <count>
    template:
      spec:
        restartPolicy: Never
        containers:
        - {name: main, image: "busybox:1.37"}
answer: kubectl apply -f <manifest>
note: Each pod finds its index, counted from 0, in `JOB_COMPLETION_INDEX`.
alternative: sed 's/Never/OnFailure/' <manifest> | kubectl apply -f -
nearMiss: sed '/completionMode/d' <manifest> | kubectl apply -f -
