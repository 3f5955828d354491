set -e
. /opt/orrery/lesson.sh
kubectl create namespace shop
kubectl -n shop create quota shop --hard=limits.memory=1Gi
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
          readinessProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 2 }
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
          env: [{ name: CACHE_MIB, value: '200' }]
          resources:
            requests: { memory: 128Mi }
            limits: { memory: 128Mi }
EOF
kubectl -n shop expose deployment catalog --port=80
remember resourcequota/shop .spec -n shop
# A few seconds apart, so that they do not all fail at the same instant.
for replicas in 1 2 3; do
  kubectl -n shop scale deployment catalog --replicas=$replicas
  sleep 3
done
eventually satisfies pods 'all(.items[]; .status.containerStatuses[0].restartCount >= 1)' -n shop
sleep 15
