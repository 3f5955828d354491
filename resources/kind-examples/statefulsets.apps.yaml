# Runs two pods, each with a stable name and a volume of its own.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: example-sts
spec:
  serviceName: example-sts # The headless Service below.
  replicas: 2
  selector:
    matchLabels:
      app: example-sts
  template:
    metadata:
      labels:
        app: example-sts
    spec:
      containers:
      - name: web
        image: nginx:1.27
        volumeMounts:
        - name: data
          mountPath: /data
  volumeClaimTemplates: # Each pod gets a claim, which outlives the pod.
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
---
apiVersion: v1
kind: Service
metadata:
  name: example-sts
spec:
  clusterIP: None # Headless. Each pod gets a DNS name: example-sts-0.example-sts.
  selector:
    app: example-sts
  ports:
  - port: 80
