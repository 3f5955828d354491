goal: Create a Job `<name>` of `busybox:1.37` that fails at once on the exit code 65, and on no other.
command: kubectl apply
level: 3
minutes: 2
topics: [ckad/workloads]
view: controllers
check: conforms job/<name> 'want(main.image; "busybox:1.37"), must(.spec.backoffLimit > 0; "retries no failure"), want("FailJob rules for"; [.spec.podFailurePolicy.rules[]? | select(.action == "FailJob").onExitCodes | "\(.operator) \(.values)"]; ["In [65]"])'
manifest: |-
  apiVersion: batch/v1
  kind: Job
  metadata:
    name: <name>
  spec:
    podFailurePolicy:
      rules:
      - action: FailJob
        onExitCodes: {operator: In, values: [65]}
    template:
      spec:
        restartPolicy: Never
        containers:
        - {name: main, image: "busybox:1.37"}
answer: kubectl apply -f <manifest>
note: A pod failure policy needs the restart policy `Never`.
alternative: |-
  sed 's/{operator/{containerName: main, operator/' <manifest> | kubectl apply -f -
nearMiss: sed 's/FailJob/Count/' <manifest> | kubectl apply -f -
