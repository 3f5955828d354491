set -e
. /opt/orrery/lesson.sh
kubectl create namespace shop
kubectl create namespace edge
kubectl -n edge run proxy --image=nginx --labels=app=proxy
kubectl -n shop run reports --image=nginx --labels=app=reports
kubectl -n shop apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: { name: catalog-v3 }
spec:
  replicas: 1
  selector:
    matchLabels: { app: catalog, version: v3 }
  template:
    metadata:
      labels: { app: catalog, version: v3 }
    spec:
      containers:
        - name: catalog
          image: registry.example/shop/catalog:3.1
          ports: [{ name: http, containerPort: 8080 }]
          readinessProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 2 }
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
          env: [{ name: PORT, value: '8080' }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: catalog-v4 }
spec:
  replicas: 1
  selector:
    matchLabels: { app: catalog, version: v4 }
  template:
    metadata:
      labels: { app: catalog, version: v4 }
    spec:
      containers:
        - name: catalog
          image: registry.example/shop/catalog:4.0
          ports: [{ name: http, containerPort: 9090 }]
          readinessProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 2 }
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
          env: [{ name: PORT, value: '9090' }]
---
apiVersion: v1
kind: Service
metadata: { name: catalog }
spec:
  selector: { app: catalog }
  ports: [{ port: 80, targetPort: http }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront }
spec:
  replicas: 2
  selector:
    matchLabels: { app: storefront }
  template:
    metadata:
      labels: { app: storefront }
    spec:
      containers:
        - name: storefront
          image: registry.example/shop/storefront:1.4
          ports: [{ name: http, containerPort: 80 }]
          readinessProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 2 }
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
EOF
kubectl -n shop expose deployment storefront --port=80
kubectl -n shop wait --for=condition=Available deployments --all --timeout=2m
kubectl -n edge wait --for=condition=Ready pod/proxy
kubectl -n shop apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: default-deny }
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: storefront }
spec:
  podSelector: { matchLabels: { app: storefront } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: edge } } }]
      ports: [{ port: 80 }]
  egress:
    - to: [{ podSelector: { matchLabels: { app: catalog } } }]
      ports: [{ port: 8080 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: catalog }
spec:
  podSelector: { matchLabels: { app: catalog } }
  policyTypes: [Ingress]
  ingress:
    - from: [{ podSelector: { matchLabels: { app: storefront } } }]
      ports: [{ port: 8080 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: reports }
spec:
  podSelector: { matchLabels: { app: reports } }
  policyTypes: [Ingress, Egress]
  ingress: [{ from: [{ podSelector: {} }] }]
  egress: [{ to: [{ podSelector: {} }] }]
EOF
remember networkpolicy/default-deny .spec -n shop
remember networkpolicy/reports .spec -n shop
sleep 2
