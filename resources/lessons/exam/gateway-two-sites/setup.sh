set -e
. /opt/orrery/lesson.sh
kubectl apply -f gateway-api.yaml
rm gateway-api.yaml
for namespace in payments {{param.ns}}; do kubectl create namespace $namespace; done
# backend NAMESPACE NAME PORT: answers with its name and the path that it was asked for.
backend() {
  kubectl -n $1 create configmap $2 \
    --from-literal=default.conf="server { listen 80; location / { return 200 \"$2 \$request_uri\\n\"; } }"
  eventually kubectl -n $1 run $2 --image=nginx --override-type=strategic --overrides='{"spec": {
    "volumes": [{"name": "config", "configMap": {"name": "'$2'"}}],
    "containers": [{"name": "'$2'", "volumeMounts": [{"name": "config", "mountPath": "/etc/nginx/conf.d"}]}]}}'
  kubectl -n $1 expose pod $2 --port=$3 --target-port=80
}
backend {{param.ns}} shop 80
{{#hard}}
backend {{param.ns}} solver 8089
{{/hard}}
backend payments checkout 8443
kubectl -n payments create service clusterip refunds --tcp=80
mkdir -p /root/tls
for site in shop pay; do
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN=$site.{{param.domain}} \
    -addext subjectAltName=DNS:$site.{{param.domain}} -keyout /root/tls/$site.key -out /root/tls/$site.crt
  cp /root/tls/$site.crt /opt/orrery
done
kubectl -n gateway-system rollout status deployment/gateway-controller
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: public}
spec: {controllerName: orrery.example/gateway-controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: front}
spec:
  gatewayClassName: public
  listeners: [{name: http, protocol: HTTP, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: shop}
spec:
  parentRefs: [{name: front}]
  hostnames: [shop.{{param.domain}}]
  rules: [{backendRefs: [{name: shop, port: 80}]}]
EOF
