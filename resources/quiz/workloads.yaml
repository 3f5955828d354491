bad-rollout:
  question: You give a Deployment of two replicas an image that cannot be pulled. With default settings, what is its state after ten minutes?
  answer: Two old pods serve, and a new one is stuck
  wrong:
    Two old pods serve, after a rollback: Kubernetes only reports a stalled rollout. You have to undo it.
    Two new pods are stuck, and the old ones gone: A rolling update removes an old pod only when it can spare it.
  explanation: The rollout waits for the first new pod to be ready, and never rolls back by itself.
  source: concepts/workloads/controllers/deployment/#failed-deployment
  competency: Application Delivery
  lesson: tasks/rolling-update
  shownIn: tasks/first-application
  setup: web 2
  run: kubectl set image deployment/web nginx=nginx:1.999
  wait: 600
  look: kubectl get pods
  proof: |
    sleep 60
    same_containers && shown '1/1 +Running' 2 && shown 'ImagePull' 1
    prints ProgressDeadlineExceeded field deployment/web .status.conditions
    equals nginx:1.999 deployment/web '.spec.template.spec.containers[0].image'

stateful-pod:
  question: A StatefulSet has the pods `db-0` and `db-1`, each with its own claim. You delete `db-0`. What takes its place?
  answer: A pod `db-0`, with the old claim
  wrong:
    A pod `db-0`, with a fresh claim: Claims outlive their pods, so that the data does.
    A pod `db-2`, with a fresh claim: A replacement takes the number of the pod that is missing.
  explanation: A StatefulSet gives each replica a lasting identity, which is its name and its storage.
  source: concepts/workloads/controllers/statefulset/#pod-identity
  competency: Storage
  lesson: questions/deployment-or-statefulset
  setup: |
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 2
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers:
          - {name: db, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}
      volumeClaimTemplates:
      - metadata: {name: data}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    EOF
    eventually rolled_out statefulset/db 2
    kubectl exec db-0 -- sh -c 'echo written by the first db-0 > /data/note'
  run: kubectl delete pod db-0
  wait: 30
  look: kubectl get pods; kubectl exec db-0 -- cat /data/note
  proof: not same_pods && shown '^db-[01] +1/1' 2 && shown 'written by the first'

daemon-set:
  question: A DaemonSet selects nodes by a label, which one node has. You give a second node that label. What happens there?
  answer: A pod starts within seconds
  wrong:
    A pod starts at the next rollout: The controller watches nodes too, and acts at once.
    A pod starts once you raise `replicas`: A DaemonSet has no such field. Its nodes decide the number.
  explanation: A DaemonSet keeps one pod on each node that matches, and follows every change to the nodes.
  source: concepts/workloads/controllers/daemonset/#updating-a-daemonset
  competency: Kubernetes Core Concepts
  lesson: tour/11-workloads
  changesCluster: true
  setup: |
    kubectl label node node01 disk=ssd
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: agent}
    spec:
      selector: {matchLabels: {app: agent}}
      template:
        metadata: {labels: {app: agent}}
        spec:
          nodeSelector: {disk: ssd}
          containers: [{name: agent, image: nginx}]
    EOF
    kubectl rollout status daemonset/agent
  run: kubectl label node node02 disk=ssd
  wait: 20
  look: kubectl get pods -o custom-columns=POD:.metadata.name,NODE:.spec.nodeName,PHASE:.status.phase
  picture: cluster
  proof: same_containers && shown 'node02 +Running' 1

finished-job:
  question: The container of a Job's pod exits with code 0. With default settings, what happens to the pod?
  answer: It is kept, with its log
  wrong:
    It is deleted, with its log: A finished Job is cleaned up only if it sets `ttlSecondsAfterFinished`.
    Its container is restarted: A Job's pods cannot have the restart policy `Always`.
  explanation: The pod stays as `Completed`, and uses no CPU or memory, until you delete the Job.
  source: concepts/workloads/controllers/job/#job-termination-and-cleanup
  competency: Kubernetes Core Concepts
  lesson: tour/11-workloads
  run: kubectl create job report --image=busybox -- echo All done
  wait: 120
  look: kubectl get pods; kubectl logs job/report
  proof: shown '0/1 +Completed +0 ' 1 && shown '^All done$'

cron-job:
  question: A CronJob's schedule comes round for the second time. What is new in the cluster?
  answer: A second Job, with its own pod
  wrong:
    A second pod, in the first Job: A Job that has completed never runs again.
    A second container, in the first pod: A finished pod is never started again.
  explanation: A CronJob only creates Jobs, one for each run. Each Job then creates its own pods.
  source: concepts/workloads/controllers/cron-jobs/
  competency: Kubernetes Core Concepts
  lesson: tasks/scheduled-job
  shownIn: tour/11-workloads
  setup: sleep $((70 - 10#$(date +%S)))
  run: kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- date
  wait: 130
  look: kubectl get jobs
  proof: |
    shown '^tick-.*Complete' 2
    satisfies pods '[.items[].metadata.ownerReferences[0].name] | length == 2 and (unique | length) == 2'
