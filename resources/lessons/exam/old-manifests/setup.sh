set -e
kubectl create namespace {{param.ns}}
mkdir -p answers news
cat > news/app.yaml <<'EOF'
apiVersion: apps/v1beta1
kind: Deployment
metadata:
  name: news
spec:
  replicas: 2
  template:
    metadata:
      labels:
        app: news
    spec:
      nodeSelector:
        beta.kubernetes.io/os: linux
      containers:
      - name: news
        image: nginx
        resources:
          requests: {cpu: 100m, memory: 128Mi}
---
apiVersion: extensions/v1beta1
kind: Ingress
metadata:
  name: news
  annotations:
    kubernetes.io/ingress.class: public
spec:
  rules:
  - host: news.example
    http:
      paths:
      - path: /today
        backend:
          serviceName: news
          servicePort: http
---
apiVersion: autoscaling/v2beta1
kind: HorizontalPodAutoscaler
metadata:
  name: news
spec:
  scaleTargetRef:
    apiVersion: apps/v1beta1
    kind: Deployment
    name: news
  minReplicas: 2
  maxReplicas: 6
  metrics:
  - type: Resource
    resource:
      name: {{param.metric.name}}
      targetAverageUtilization: {{param.metric.target}}
---
apiVersion: policy/v1beta1
kind: PodDisruptionBudget
metadata:
  name: news
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: news
EOF
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: v1
kind: Service
metadata: {name: news}
spec:
  selector: {app: news}
  ports:
  - {name: http, port: 80}
EOF
