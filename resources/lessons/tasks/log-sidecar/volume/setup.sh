set -e
. /opt/orrery/lesson.sh
cat > legacy.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: legacy
spec:
  selector:
    matchLabels: {app: legacy}
  template:
    metadata:
      labels: {app: legacy}
    spec:
      containers:
      - name: busybox
        command:
        - sh
        - -c
        - |
          trap exit TERM
          mkdir -p /var/log/app
          while true; do
            echo "order accepted by $(hostname): $RANDOM" >> /var/log/app/app.log
            sleep 3
          done
        image: busybox
EOF
kubectl apply -f legacy.yaml
kubectl rollout status deployment/legacy
remember deployment/legacy '.spec.template.spec.containers[?(@.name=="busybox")].command'
