# Runs one pod on each node whose taints allow it.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: example-ds
spec:
  selector:
    matchLabels:
      app: example-ds # Must match the template's labels.
  template:
    metadata:
      labels:
        app: example-ds
    spec:
      containers:
      - name: web
        image: nginx:1.27
