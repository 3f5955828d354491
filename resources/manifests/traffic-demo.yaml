# Send traffic to the Service, then run: kubectl set image deployment/web nginx=nginx:1.28
# Requests are lost, because new pods count as Ready before nginx listens. A readiness probe stops that.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          resources:
            requests:
              cpu: 20m
            limits:
              cpu: 100m
          # readinessProbe:
          #   httpGet:
          #     port: 80
          #   periodSeconds: 1
          # Without this hook, old pods exit while kube-proxy still sends them requests.
          lifecycle:
            preStop:
              sleep:
                seconds: 5
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
    - port: 80
