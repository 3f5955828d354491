set -e
. /opt/orrery/lesson.sh
kubectl apply -f gateway-api.yaml
kubectl create namespace geo
kubectl -n geo create deployment tiles --image=nginx
kubectl -n geo expose deployment tiles --port=80
kubectl -n geo expose deployment tiles --port=80 --name=admin
kubectl -n geo rollout status deployment/tiles
kubectl -n gateway-system rollout status deployment/gateway-controller
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: orrery}
spec: {controllerName: orrery.example/gateway-controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: edge}
spec:
  gatewayClassName: orrery
  listeners: [{name: http, protocol: HTTP, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: maps}
spec:
  parentRefs: [{name: edge}]
  hostnames: [maps.example]
  rules: [{backendRefs: [{name: tiles, namespace: geo, port: 80}]}]
EOF
eventually prints . field gateway/edge '.status.addresses[0].value'
echo "$(field gateway/edge '.status.addresses[0].value') maps.example" >> /etc/hosts
eventually prints ' 500' curl -si -m 1 http://maps.example
eventually prints RefNotPermitted kubectl describe httproute maps
