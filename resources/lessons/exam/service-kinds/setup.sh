set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
kubectl create namespace datacenter
serve() { echo "mkdir -p /tmp/$1; echo $2 > /tmp/$1/index.html; httpd -p $1 -h /tmp/$1;"; }
web() {
  kubectl -n {{param.ns}} create -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  replicas: $3
  selector: {matchLabels: {app: web, track: $2}}
  template:
    metadata: {labels: {app: web, track: $2}}
    spec:
      containers:
      - name: web
        image: busybox
        command: [sh, -c, '$(serve 8080 "$2-site") $(serve 8081 "$2-admin") sleep infinity']
        ports: [{name: http, containerPort: 8080}, {name: admin, containerPort: 8081}]
EOF
}
web web stable 2
web web-debug debug 1
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  replicas: 2
  serviceName: store-{{param.peers}}
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: store}}
  template:
    metadata: {labels: {app: store}}
    spec:
      containers:
      - name: store
        image: nginx
        ports: [{containerPort: 80}]
        readinessProbe: {exec: {command: [sh, -c, 'test $HOSTNAME = store-0']}, periodSeconds: 30}
EOF
eventually kubectl -n {{param.ns}} run client --image=busybox -- sleep infinity
kubectl -n datacenter run mainframe --image=busybox \
  --overrides='{"spec": {"hostNetwork": true, "nodeName": "node01"}}' -- sh -c "$(serve 7070 ledger) sleep infinity"
kubectl -n {{param.ns}} wait --for=condition=Ready pod/client pod/store-0
for workload in deployment/web deployment/web-debug statefulset/store; do
  remember $workload .spec.template.spec -n {{param.ns}}
done
