# The autoscaler still refers to a version that is not served.
cat > news/app.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: news}
spec:
  replicas: 2
  selector:
    matchLabels: {app: news}
  template:
    metadata:
      labels: {app: news}
    spec:
      nodeSelector: {kubernetes.io/os: linux}
      containers:
      - name: news
        image: nginx
        resources:
          requests: {cpu: 100m, memory: 128Mi}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: news}
spec:
  ingressClassName: public
  rules:
  - host: news.example
    http:
      paths:
      - path: /today
        pathType: {{param.path.type}}
        backend:
          service: {name: news, port: {name: http}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: news}
spec:
  scaleTargetRef: {apiVersion: apps/v1beta1, kind: Deployment, name: news}
  minReplicas: 2
  maxReplicas: 6
  metrics:
  - type: Resource
    resource:
      name: {{param.metric.name}}
      target: {type: Utilization, averageUtilization: {{param.metric.target}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: news}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: news}
EOF
kubectl -n {{param.ns}} apply -f news/app.yaml
kubectl api-resources | awk '$NF == "{{param.lookup.kind}}" { print $(NF - 2) }' > answers/version.txt
