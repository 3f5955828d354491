set -e
. /opt/orrery/lesson.sh
kubectl create namespace shop
kubectl apply -f gateway-api.yaml
rm gateway-api.yaml
kubectl -n gateway-system rollout status deployment/gateway-controller
kubectl -n shop apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront }
spec:
  replicas: 3
  selector:
    matchLabels: { app: storefront, track: stable }
  template:
    metadata:
      labels: { app: storefront, track: stable }
    spec:
      containers:
        - name: storefront
          image: registry.example/shop/storefront:1.4
          ports: [{ name: http, containerPort: 80 }]
          readinessProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 2 }
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront-canary }
spec:
  replicas: 1
  selector:
    matchLabels: { app: storefront, track: canary }
  template:
    metadata:
      labels: { app: storefront, track: canary }
    spec:
      containers:
        - name: storefront
          image: registry.example/shop/storefront:2.0
          ports: [{ name: http, containerPort: 8080 }]
          readinessProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 2 }
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: { name: orrery }
spec: { controllerName: orrery.example/gateway-controller }
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: shop }
spec:
  gatewayClassName: orrery
  listeners: [{ name: http, protocol: HTTP, port: 80 }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: storefront }
spec:
  parentRefs: [{ name: shop }]
  hostnames: [shop.example]
  rules:
    - backendRefs:
        - { name: storefront, port: 80, weight: 20 }
        - { name: storefront-canary, port: 80, weight: 10 }
EOF
for name in storefront storefront-canary; do
  kubectl -n shop expose deployment $name --port=80 --target-port=80
  kubectl -n shop rollout status deployment/$name
done
kubectl -n shop wait --for=condition=Programmed gateway/shop --timeout=2m
eventually curl -f -m 1 -H Host:shop.example "$(field gateway/shop '.status.addresses[0].value' -n shop)"
