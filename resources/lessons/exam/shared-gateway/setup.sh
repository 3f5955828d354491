set -e
. /opt/orrery/lesson.sh
kubectl apply -f gateway-api.yaml
rm gateway-api.yaml
for namespace in edge certificates {{param.ns}}; do kubectl create namespace $namespace; done
kubectl label namespace {{param.ns}} expose=public
# backend NAME PORT: answers with its name and the path that it was asked for.
backend() {
  kubectl -n {{param.ns}} create configmap $1 \
    --from-literal=default.conf="server { listen 80; location / { return 200 \"$1 \$request_uri\\n\"; } }"
  eventually kubectl -n {{param.ns}} run $1 --image=nginx --override-type=strategic --overrides='{"spec": {
    "volumes": [{"name": "config", "configMap": {"name": "'$1'"}}],
    "containers": [{"name": "'$1'", "volumeMounts": [{"name": "config", "mountPath": "/etc/nginx/conf.d"}]}]}}'
  kubectl -n {{param.ns}} expose pod $1 --port=$2 --target-port=80
}
backend site 80
backend api 8080
backend preview 80
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN={{param.host}} \
  -addext subjectAltName=DNS:{{param.host}} -keyout /tmp/tls.key -out /opt/orrery/site.crt
for name in site-tls billing-tls; do
  kubectl -n certificates create secret tls $name --cert=/opt/orrery/site.crt --key=/tmp/tls.key
done
rm /tmp/tls.key
kubectl -n gateway-system rollout status deployment/gateway-controller
kubectl create -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: shared}
spec: {controllerName: orrery.example/gateway-controller}
EOF
