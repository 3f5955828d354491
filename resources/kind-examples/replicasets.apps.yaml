# Keeps two pods running. A changed template affects only new pods.
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: example-rs
spec:
  replicas: 2
  selector:
    matchLabels:
      app: example-rs # Must match the template's labels.
  template:
    metadata:
      labels:
        app: example-rs
    spec:
      containers:
      - name: web
        image: nginx:1.27
