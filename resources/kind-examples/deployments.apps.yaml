# Runs two web servers, and replaces them gradually when the template changes.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: example-deploy
spec:
  replicas: 2
  selector:
    matchLabels:
      app: example-deploy # Must match the template's labels.
  template:
    metadata:
      labels:
        app: example-deploy
    spec:
      containers:
      - name: web
        image: nginx:1.27
        ports:
        - containerPort: 80
