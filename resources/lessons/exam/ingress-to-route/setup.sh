set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl apply -f gateway-api.yaml
rm gateway-api.yaml
kubectl create namespace {{param.ns}}
# backend NAME PORT: answers with its name, and the path and host that it was asked for.
backend() {
  $k create configmap $1 \
    --from-literal=default.conf="server { listen 80; location / { return 200 \"$1 \$request_uri \$host\\n\"; } }"
  eventually $k run $1 --image=nginx --override-type=strategic --overrides='{"spec": {
    "volumes": [{"name": "config", "configMap": {"name": "'$1'"}}],
    "containers": [{"name": "'$1'", "volumeMounts": [{"name": "config", "mountPath": "/etc/nginx/conf.d"}]}]}}'
  $k create -f - <<< "{apiVersion: v1, kind: Service, metadata: {name: $1},
    spec: {selector: {run: $1}, ports: [{name: http, port: $2, targetPort: 80}]}}"
}
backend web 80
backend web-next 80
backend feed 8080
# ingress NAME PATH TYPE SERVICE ANNOTATIONS
ingress() {
  $k create -f - <<< "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: $1, annotations: {$5}},
    spec: {ingressClassName: nginx, rules: [{host: listen.example.org, http: {paths: [
      {path: $2, pathType: $3, backend: {service: {name: $4, port: {name: http}}}}]}}]}}"
}
prefix=nginx.ingress.kubernetes.io
ingress web / Prefix web ''
ingress web-canary / Prefix web-next \
  "$prefix/canary: 'true', $prefix/canary-weight: '{{param.canary.weight}}', $prefix/canary-by-header: {{param.header}}"
ingress feed /feed {{param.path.type}} feed "{{#hard}}$prefix/upstream-vhost: feed.internal{{/hard}}"
kubectl -n gateway-system rollout status deployment/gateway-controller
$k create -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: public}
spec: {controllerName: orrery.example/gateway-controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: main}
spec:
  gatewayClassName: public
  listeners: [{name: http, protocol: HTTP, port: 80}]
EOF
remember gateway/main .spec -n {{param.ns}}
