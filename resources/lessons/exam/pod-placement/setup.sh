set -e
. /opt/orrery/lesson.sh
kubectl taint node node02 capacity=spot:NoSchedule
kubectl create namespace {{param.ns}}
k() { kubectl -n {{param.ns}} "$@"; }
eventually k run database --image=redis -l role=database
k create deployment api --image=nginx --replicas=4
k create deployment cache --image=memcached
k create -f - <<'EOF'
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      containers: [{name: agent, image: busybox, command: [sleep, infinity]}]
EOF
k rollout status deployment/api
remember nodes '.items[*].metadata.labels'
