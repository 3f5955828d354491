k='kubectl -n {{param.ns}}'
$k apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: search-canary}
spec:
  replicas: {{param.split.canary}}
  selector:
    matchLabels: {track: canary}
  template:
    metadata:
      labels: {app: search, tier: web, track: canary}
    spec:
      containers:
      - name: nginx
        image: docker.io/library/nginx:1.27
        readinessProbe:
          httpGet: {path: /, port: 80}
        volumeMounts:
        - {name: html, mountPath: /usr/share/nginx/html}
      volumes:
      - {name: html, configMap: {name: search-page}}
EOF
$k patch deployment search -p '{"spec": {"replicas": {{param.split.stable}}}}'
$k patch service search -p '{"spec": {"selector": {"track": null, "app": null}}}'
$k get deployment cart-green -o yaml | sed 's/green-pages/green-page/; s/port: 81/port: 80/' | $k replace -f -
$k patch service cart -p '{"spec": {"selector": {"slot": "green"}}}'
