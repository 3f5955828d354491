set -e
. /opt/orrery/lesson.sh
kubectl create namespace shop
kubectl -n shop apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: { name: search }
spec:
  replicas: 2
  selector:
    matchLabels: { app: search }
  template:
    metadata:
      labels: { app: search }
    spec:
      containers:
        - name: search
          image: registry.example/shop/search:2.2
          ports: [{ name: http, containerPort: 80 }]
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
          readinessProbe: { tcpSocket: { port: http }, periodSeconds: 2 }
          resources:
            requests: { cpu: 250m }
            limits: { cpu: 300m }
EOF
kubectl -n shop expose deployment search --port=80
kubectl -n shop autoscale deployment search --min=2 --max=3 --cpu=70%
kubectl -n shop rollout status deployment/search
eventually prints . field hpa/search '.status.currentMetrics[0].resource.current.averageUtilization' -n shop
remember hpa/search '.spec.scaleTargetRef.name} {.spec.metrics' -n shop
