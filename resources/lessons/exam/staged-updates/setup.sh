set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
$k create -f - <<'EOF'
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: shard}
spec:
  replicas: 3
  serviceName: shard
  selector: {matchLabels: {app: shard}}
  template:
    metadata: {labels: {app: shard}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: shard, image: "nginx:1.27"}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: collector}
spec:
  updateStrategy: {type: OnDelete}
  selector: {matchLabels: {app: collector}}
  template:
    metadata: {labels: {app: collector}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: collector, image: "busybox:1.36", command: [sleep, infinity]}
{{#hard}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broker}
spec:
  replicas: 2
  serviceName: broker
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: broker, image: "nginx:1.27"}
{{/hard}}
EOF
$k rollout status statefulset/shard
$k set image daemonset/collector collector=busybox:1.37
{{#hard}}
$k rollout status statefulset/broker
$k set image statefulset/broker broker=nginx:1.82.0
eventually equals nginx:1.82.0 pod/broker-1 '.spec.containers[0].image' -n {{param.ns}}
remember pod/broker-0 .metadata.uid -n {{param.ns}}
{{/hard}}
# A surge can stall if it starts while the old pod is younger than minReadySeconds.
sleep 10
for pod in shard-0 shard-1; do remember pod/$pod .metadata.uid -n {{param.ns}}; done
remember statefulsets,daemonsets '.items[*].metadata.uid' -n {{param.ns}}
