# Holds the product list for 30 seconds. It saves nothing, and the shop works without it.
apiVersion: apps/v1
kind: Deployment
metadata: { name: cache, namespace: shop }
spec:
  replicas: 1
  selector:
    matchLabels: { app: cache }
  template:
    metadata:
      labels: { app: cache }
    spec:
      serviceAccountName: shop
      securityContext: { runAsNonRoot: true, runAsUser: 999, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: valkey
          image: valkey/valkey:8
          args: [--save, '']
          ports: [{ name: valkey, containerPort: 6379 }]
          resources:
            requests: { cpu: 10m, memory: 32Mi }
            limits: { memory: 64Mi }
          startupProbe: { tcpSocket: { port: valkey }, periodSeconds: 1, failureThreshold: 30 }
          readinessProbe: { tcpSocket: { port: valkey } }
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
---
apiVersion: v1
kind: Service
metadata: { name: cache, namespace: shop }
spec:
  selector: { app: cache }
  ports: [{ name: valkey, port: 6379 }]
