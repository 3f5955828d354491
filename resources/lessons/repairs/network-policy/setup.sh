set -e
kubectl create namespace shop
kubectl -n shop create deployment storefront --image=nginx --replicas=2
kubectl -n shop expose deployment storefront --port=80
kubectl -n shop run client --image=busybox --labels=app=client -- sleep infinity
kubectl -n shop run guest --image=busybox --labels=app=guest -- sleep infinity
kubectl -n shop create -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: storefront}
spec:
  podSelector:
    matchLabels: {app: storefront}
  ingress:
  - from:
    - podSelector:
        matchLabels: {role: client}
    ports:
    - {port: 80, protocol: UDP}
EOF
kubectl -n shop wait --for=condition=Ready pods --all --timeout=90s
kubectl create namespace shop-test
kubectl -n shop-test run client --image=busybox --labels=app=client,role=client -- sleep infinity
kubectl -n shop run batch --image=busybox -- sleep infinity
kubectl -n shop-test wait --for=condition=Ready pod/client --timeout=90s
kubectl -n shop wait --for=condition=Ready pod/batch --timeout=90s
