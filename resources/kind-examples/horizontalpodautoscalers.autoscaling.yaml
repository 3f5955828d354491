# Scales a Deployment between two and five pods, by their CPU use.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: example-hpa
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: example-hpa
  minReplicas: 2
  maxReplicas: 5
  metrics:
  - type: Resource
    resource:
      name: cpu
      target:
        type: Utilization
        averageUtilization: 70 # A percentage of the pods' CPU requests.
---
# It sets no replicas, because the autoscaler does.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: example-hpa
spec:
  selector:
    matchLabels:
      app: example-hpa
  template:
    metadata:
      labels:
        app: example-hpa
    spec:
      containers:
      - name: web
        image: nginx:1.27
        resources:
          requests:
            cpu: 50m
