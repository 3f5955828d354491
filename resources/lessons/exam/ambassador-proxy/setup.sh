set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
kubectl create namespace partners
cat > /tmp/default.conf <<'EOF'
server { listen 8001; if ($http_x_key != "example-only") { return 403; } location / { return 200 "live 1.08\n"; } }
server { listen 8002; if ($http_x_key != "example-only") { return 403; } location / { return 200 "sandbox 1.00\n"; } }
EOF
kubectl -n partners create configmap rates --from-file=/tmp/default.conf
rm /tmp/default.conf
kubectl -n partners create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: rates}
spec:
  replicas: 1
  selector:
    matchLabels: {app: rates}
  template:
    metadata:
      labels: {app: rates}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: rates
        image: nginx
        volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}]
      volumes: [{name: config, configMap: {name: rates}}]
EOF
kubectl -n partners expose deployment rates --name=rates-live --port=8080 --target-port=8001
kubectl -n partners expose deployment rates --name=rates-sandbox --port=8080 --target-port=8002
cat > ambassador.conf <<'EOF'
server {
  listen LISTEN_ADDRESS_AND_PORT;
  location / {
    include /etc/partner/key.conf;
    proxy_pass http://SERVICE_HOST_AND_PORT;
  }
}
EOF
kubectl -n {{param.ns}} create secret generic partner-key --from-literal=key.conf='proxy_set_header X-Key example-only;'
{{#hard}}
kubectl -n {{param.ns}} create configmap adapter --from-literal=adapter.sh='mkdir -p /tmp/www
httpd -p 9100 -h /tmp/www
while true; do sed "s/^/quotes_/; s/=/ /" /input/counters > /tmp/www/metrics; sleep 10; done'
{{/hard}}
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: quotes}
spec:
  replicas: 1
  selector:
    matchLabels: {app: quotes}
  template:
    metadata:
      labels: {app: quotes}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: app
        image: busybox
        command:
        - sh
        - -c
        - |
          mkdir -p /stats
          echo currencies=12 > /stats/counters
          while true; do wget -qO- -T 2 http://127.0.0.1:{{param.port}}/; sleep 30; done
        volumeMounts: [{name: key, mountPath: /etc/partner}]
      volumes: [{name: key, secret: {secretName: partner-key}}]
EOF
remember deployment/quotes '.spec.template.spec.containers[?(@.name=="app")].command' -n {{param.ns}}
kubectl -n partners rollout status deployment/rates
remember configmaps,services,deployments '.items[*].data.default\.conf} {.items[*].spec' -n partners
