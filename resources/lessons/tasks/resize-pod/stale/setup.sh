set -e
cat > heap.yaml <<'EOF'
apiVersion: v1
kind: Pod
metadata:
  name: heap
spec:
  containers:
  - name: main
    image: nginx
    resources: {limits: {memory: 64Mi}}
    env:
    - name: HEAP_MB
      valueFrom:
        resourceFieldRef: {resource: limits.memory, divisor: 1Mi}
EOF
kubectl create -f heap.yaml
kubectl wait --for=condition=Ready pod/heap
