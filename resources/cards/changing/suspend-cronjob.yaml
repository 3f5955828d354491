goal: Suspend CronJob `<name>`.
command: kubectl patch
keywords: disable, pause or stop a CronJob
level: 2
topics: [ckad/workloads]
view: etcd
setup: kubectl create cronjob <name> --image=busybox:1.37 --schedule='0 3 * * *' -- date
check: conforms cronjob/<name> 'want(.spec.suspend; true)'
answer: kubectl patch cronjob <name> -p '{"spec":{"suspend":true}}'
note: It starts no more Jobs. Jobs that are already running continue.
alternative: |-
  kubectl patch cj <name> --type=json -p '[{"op": "replace", "path": "/spec/suspend", "value": true}]'
nearMiss: kubectl rollout pause cronjob/<name>
