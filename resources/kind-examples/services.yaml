# Gives the pods with a label one address and one DNS name.
apiVersion: v1
kind: Service
metadata:
  name: example-svc
spec:
  type: ClusterIP # NodePort and LoadBalancer also accept clients outside the cluster.
  selector:
    app: example-svc
  ports:
  - port: 8080 # Clients call this port.
    targetPort: 80 # The pods listen on this port.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: example-svc
spec:
  replicas: 2
  selector:
    matchLabels:
      app: example-svc
  template:
    metadata:
      labels:
        app: example-svc
    spec:
      containers:
      - name: web
        image: nginx:1.27
