apiVersion: apps/v1
kind: Deployment
metadata:
  name: reports
  labels: {app: reports}
spec:
  replicas: 2
  selector:
    matchLabels: {app: reports}
  template:
    metadata:
      labels: {app: reports}
    spec:
      containers:
      - name: nginx
        image: nginx
