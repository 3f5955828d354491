set -e
. /opt/orrery/lesson.sh
kubectl create namespace shop
# Every request needs DNS, which is not part of this incident.
kubectl -n kube-system patch deployment coredns \
  -p '{"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "controlplane"}}}}}'
kubectl -n kube-system rollout status deployment/coredns
kubectl label node node01 pool=web
kubectl -n shop apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront }
spec:
  replicas: 4
  selector:
    matchLabels: { app: storefront }
  template:
    metadata:
      labels: { app: storefront }
    spec:
      nodeSelector: { pool: web }
      containers:
        - name: storefront
          image: registry.example/shop/storefront:1.4
          ports: [{ name: http, containerPort: 80 }]
          readinessProbe: { httpGet: { path: /ready, port: http }, periodSeconds: 2 }
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
EOF
kubectl -n shop expose deployment storefront --port=80
kubectl -n shop rollout status deployment/storefront
# So that powering it on from the window is no shortcut.
ssh node01 systemctl disable kubelet
ssh node01 poweroff || true
eventually equals '' deployment/storefront .status.readyReplicas -n shop
forget_history
