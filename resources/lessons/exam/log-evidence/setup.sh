set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
mkdir evidence
eventually $k get serviceaccount default
# The programs come from a Secret, so that a pod's manifest does not show its log.
$k create -f - <<'EOF'
apiVersion: v1
kind: Secret
metadata: {name: programs}
stringData:
  intake: |
    awk -v pod=${HOSTNAME##*-} 'BEGIN { for (i = 1; i <= 40; i++) {
      printf "order A-%04d %s\n", pod * 1000 + i, i % 8 == 1 ? "rejected" : "accepted"
      if (i % 8 == 1) printf "order A-%04d seen in a peer queue\n", (pod + 1) % 3 * 1000 + i
    } }'
    sleep infinity
  settle: |
    echo "settling batch $((JOB_COMPLETION_INDEX * 7 + 40))"
    case $JOB_COMPLETION_INDEX in
      0) echo 'batch is balanced' ;;
      1) echo 'totals differ by 12.40' >&2; exit 3 ;;
      2) echo 'the period is closed' >&2; exit 5 ;;
    esac
  fetch: echo fetched 14 templates
  migrate: echo schema is at version 11; echo waiting for the lock held by session 88; sleep infinity
  warm: echo cache is warm
  gate: |
    echo 'starting; 403 responses are logged'
    awk 'BEGIN { split("ada bo cyd dev eli fay gus", users); for (i = 1; i <= 42; i++)
      printf "{\"user\":\"%s\",\"status\":%d,\"bytes\":%d}\n", users[i % 7 + 1],
        i % 7 % 3 == 0 && i % 2 ? 403 : 200, i % 7 == 2 ? 403 : 500 + i }'
    sleep infinity
EOF
program() { echo "{name: $1, image: busybox, command: [sh, -c, 'eval \"\$$1\"'], envFrom: [{secretRef: {name: programs}}]}"; }
$k create -f - <<EOF
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: intake}
spec:
  replicas: 3
  serviceName: intake
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: intake}}
  template:
    metadata: {labels: {app: intake}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [$(program intake)]
---
apiVersion: batch/v1
kind: Job
metadata: {name: settle}
spec:
  completionMode: Indexed
  completions: 3
  parallelism: 3
  backoffLimitPerIndex: 0
  template:
    spec: {restartPolicy: Never, containers: [$(program settle)]}
---
apiVersion: v1
kind: Pod
metadata: {name: reports}
spec:
  initContainers: [$(program fetch), $(program migrate), $(program warm)]
  containers: [{name: reports, image: nginx}]
{{#hard}}
---
apiVersion: v1
kind: Pod
metadata: {name: gate}
spec:
  containers: [$(program gate)]
{{/hard}}
EOF
$k rollout status statefulset/intake
$k wait --for=condition=Failed job/settle
eventually prints lock $k logs reports -c migrate
$k logs reports -c migrate > /opt/orrery/blocked.log
$k logs intake-0 --tail={{param.lines}} > /opt/orrery/tail.log
$k logs -l batch.kubernetes.io/job-completion-index={{param.exit.index}} > /opt/orrery/job.log
test -s /opt/orrery/job.log
for object in statefulset/intake job/settle pod/reports; do remember $object .metadata.uid -n {{param.ns}}; done
