apiVersion: v1
kind: ConfigMap
metadata: { name: settings }
data: { MODE: live }
---
apiVersion: v1
kind: Secret
metadata: { name: api-key }
stringData: { KEY: example }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: uploads }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: unused }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: catalog }
spec:
  replicas: 3
  selector: { matchLabels: { app: catalog } }
  template:
    metadata: { labels: { app: catalog } }
    spec:
      containers:
        - name: main
          image: nginx
          envFrom: [{ configMapRef: { name: settings } }, { secretRef: { name: api-key } }]
          env: [{ name: EXTRA, valueFrom: { configMapKeyRef: { name: absent, key: a, optional: true } } }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: uploads } }]
---
apiVersion: v1
kind: Service
metadata: { name: catalog }
spec: { selector: { app: catalog }, ports: [{ port: 80, targetPort: 80 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop }
spec:
  rules:
    - host: shop.example
      http:
        paths: [{ path: /, pathType: Prefix, backend: { service: { name: catalog, port: { number: 80 } } } }]
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: { name: nginx }
spec: { controller: k8s.io/ingress-nginx }
