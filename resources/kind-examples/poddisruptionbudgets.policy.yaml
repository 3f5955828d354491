# Lets a drain evict only one of a Deployment's pods at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: example-pdb
spec:
  maxUnavailable: 1 # Or minAvailable, but not both.
  selector:
    matchLabels:
      app: example-pdb
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: example-pdb
spec:
  replicas: 2
  selector:
    matchLabels:
      app: example-pdb
  template:
    metadata:
      labels:
        app: example-pdb
    spec:
      containers:
      - name: web
        image: nginx:1.27
