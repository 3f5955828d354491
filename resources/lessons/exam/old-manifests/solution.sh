# apps/v1 requires a selector. The Ingress and the autoscaler changed their fields; the budget only its version.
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
      nodeSelector: {{{#hard}}kubernetes.io/os{{/hard}}{{#standard}}beta.kubernetes.io/os{{/standard}}: linux}
      containers:
      - name: news
        image: nginx
        resources:
          requests: {cpu: 100m, memory: 128Mi}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: news{{#standard}}, annotations: {kubernetes.io/ingress.class: public}{{/standard}}}
spec:
{{#hard}}
  ingressClassName: public
{{/hard}}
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
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: news}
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
{{#hard}}
# api-resources lists each kind with its preferred version.
kubectl api-resources | awk '$NF == "{{param.lookup.kind}}" { print $(NF - 2) }' > answers/version.txt
{{/hard}}
