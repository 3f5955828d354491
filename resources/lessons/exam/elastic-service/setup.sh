set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
eventually kubectl -n {{param.ns}} get serviceaccount default
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: search}
spec:
  selector: {matchLabels: {app: search}}
  template:
    metadata: {labels: {app: search}}
    spec:
      containers:
      - name: app
        image: nginx
        ports: [{name: http, containerPort: 80}]
        resources: {requests: {cpu: 100m}}
      - name: shipper
        image: busybox
        command: [sleep, infinity]
---
apiVersion: v1
kind: Pod
metadata:
  name: sessions
  labels: {component: sessions, tier: cache}
spec:
  containers:
  - name: redis
    image: redis:7.4
    args: [--maxmemory, 48mb]
    ports: [{name: redis, containerPort: 6379}]
EOF
kubectl -n {{param.ns}} expose pod sessions --port=6379 --target-port=redis
kubectl -n {{param.ns}} wait --for=condition=Ready pod/sessions
remember service/sessions .spec -n {{param.ns}}
