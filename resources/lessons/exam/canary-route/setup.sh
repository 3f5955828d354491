set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
# version APP TRACK
version() {
  kubectl -n {{param.ns}} create configmap $1-$2 \
    --from-literal=default.conf="server { listen 80; location / { return 200 \"$2\\n\"; } }"
  kubectl -n {{param.ns}} create -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1-$2}
spec:
  replicas: 1
  selector:
    matchLabels: {app: $1, track: $2}
  template:
    metadata:
      labels: {app: $1, track: $2}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: web
        image: nginx
        volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}]
      volumes: [{name: config, configMap: {name: $1-$2}}]
EOF
}
for app in radio podcasts; do
  version $app stable
  version $app canary
done
kubectl -n {{param.ns}} create service clusterip radio --tcp=80:80
kubectl -n {{param.ns}} expose deployment podcasts-stable --name=podcasts --port=80
kubectl -n {{param.ns}} expose deployment podcasts-canary --port=80
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: front}
spec:
  gatewayClassName: orrery
  listeners: [{name: http, port: 80, protocol: HTTP}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: radio}
spec:
  parentRefs: [{name: front}]
  hostnames: [radio.example]
  rules:
  - backendRefs: [{name: radio, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: podcasts}
spec:
  parentRefs: [{name: front}]
  hostnames: [podcasts.example]
  rules:
  - backendRefs: [{name: podcasts, port: 80, weight: 3}, {name: podcasts-canary, port: 80}]
  - matches: [{path: {value: /search}}]
    backendRefs: [{name: podcasts-canary, port: 80}]
EOF
kubectl -n {{param.ns}} rollout status deployment/podcasts-canary
