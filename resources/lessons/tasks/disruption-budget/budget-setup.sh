set -e
. /opt/orrery/lesson.sh
kubectl cordon node02
# deploy NAME REPLICAS
deploy() {
  kubectl create -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  replicas: $2
  selector:
    matchLabels: {app: shop, component: $1}
  template:
    metadata:
      labels: {app: shop, component: $1}
    spec:
      containers:
      - name: nginx
        image: nginx
        readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 5}
EOF
  kubectl rollout status "deployment/$1"
}
deploy web 3
deploy ledger 1
kubectl uncordon node02
