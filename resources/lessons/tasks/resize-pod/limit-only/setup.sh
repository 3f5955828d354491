set -e
. /opt/orrery/lesson.sh
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata: {name: render}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - {name: main, image: polinux/stress, command: [stress, --cpu, '1'], resources: {limits: {cpu: 100m, memory: 64Mi}}}
EOF
kubectl wait --for=condition=Ready pod/render
# The chart of the next step needs a few samples.
eventually kubectl top pod render
sleep 90
forget_history
