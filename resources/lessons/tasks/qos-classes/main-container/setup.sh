set -e
. /opt/orrery/lesson.sh
kubectl run scratch --image=nginx
kubectl apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: ledger}
spec:
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      initContainers: [{name: migrate, image: busybox, command: [echo, migrated]}]
      containers:
      - {name: ledger, image: nginx, resources: {requests: {cpu: 10m, memory: 1Mi}, limits: {cpu: 100m, memory: 64Mi}}}
EOF
kubectl rollout status deployment/ledger
eventually prints ledger kubectl top pods
