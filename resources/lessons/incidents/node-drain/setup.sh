set -e
. /opt/orrery/lesson.sh
kubectl create namespace shop
# Every request needs DNS, which is not part of this incident.
kubectl -n kube-system patch deployment coredns \
  -p '{"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "controlplane"}}}}}'
kubectl -n kube-system rollout status deployment/coredns
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
kubectl -n shop apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: { name: catalog }
spec:
  replicas: 1
  selector:
    matchLabels: { app: catalog }
  template:
    metadata:
      labels: { app: catalog }
    spec:
      containers:
        - name: catalog
          image: registry.example/shop/catalog:3.1
          ports: [{ name: http, containerPort: 80 }]
          readinessProbe: { httpGet: { path: /ready, port: http }, periodSeconds: 2 }
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
EOF
kubectl -n shop expose deployment catalog --port=80
kubectl -n shop apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront }
spec:
  replicas: 2
  selector:
    matchLabels: { app: storefront }
  template:
    metadata:
      labels: { app: storefront }
    spec:
      containers:
        - name: storefront
          image: registry.example/shop/storefront:1.4
          ports: [{ name: http, containerPort: 80 }]
          readinessProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 2 }
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
EOF
kubectl -n shop expose deployment storefront --port=80
kubectl -n shop rollout status deployment/storefront
kubectl drain node02 --pod-selector=app=catalog
remember node/controlplane .spec.taints
