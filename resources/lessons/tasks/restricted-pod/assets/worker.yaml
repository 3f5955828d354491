apiVersion: apps/v1
kind: Deployment
metadata:
  name: worker
  namespace: payments
  labels: {app: worker}
spec:
  selector:
    matchLabels: {app: worker}
  template:
    metadata:
      labels: {app: worker}
    spec:
      containers:
      - name: busybox
        image: busybox
        command: [sh, -c, 'trap exit TERM; sleep infinity & wait']
