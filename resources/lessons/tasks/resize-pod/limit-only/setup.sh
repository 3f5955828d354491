set -e
. /opt/orrery/lesson.sh
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata: {name: render}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - {name: main, image: busybox, command: [sleep, infinity], resources: {limits: {cpu: 100m, memory: 64Mi}}}
EOF
kubectl wait --for=condition=Ready pod/render
forget_history
