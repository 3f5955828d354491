set -e
kubectl create namespace {{param.ns}}
# app NAME REPLICAS LABELS CONFIGMAP PROBE_PORT
app() {
  cat <<EOF
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  replicas: $2
  selector:
    matchLabels: {$3}
  template:
    metadata:
      labels: {$3}
    spec:
      containers:
      - name: web
        image: nginx:1.26
        readinessProbe:
          httpGet: {path: /, port: $5}
        volumeMounts:
        - {name: page, mountPath: /usr/share/nginx/html}
      volumes:
      - {name: page, configMap: {name: $4}}
EOF
}
for name in search blue green; do
  kubectl -n {{param.ns}} create configmap $name-page --from-literal=index.html=$name
done
{
  app search 2 'app: search, tier: web, track: stable' search-page 80
  app search-admin 1 'app: search, tier: admin' search-page 80
  app cart-blue 2 'app: cart, slot: blue' blue-page 80
  app cart-green 2 'app: cart, slot: green' {{#hard}}green-{{param.fault.key}} {{param.fault.port}}{{/hard}}{{#standard}}green-page 80{{/standard}}
} | kubectl -n {{param.ns}} create -f -
kubectl -n {{param.ns}} expose deployment search --port=80
kubectl -n {{param.ns}} expose deployment cart-blue --name=cart --port=80
kubectl -n {{param.ns}} rollout status deployment/search
kubectl -n {{param.ns}} rollout status deployment/cart-blue
