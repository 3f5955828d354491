cat > /root/cache.yaml <<'EOF'
apiVersion: v1
kind: Pod
metadata:
  name: cache
spec:
  containers:
  - name: redis
    image: redis:7
    env:
    - name: MODE
      value: practice
EOF
kubectl create -f /root/cache.yaml
kubectl delete pod/web --now
