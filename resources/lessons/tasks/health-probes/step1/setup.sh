set -e
cat > web.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: {app: web}
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: nginx
        command:
        - sh
        - -c
        - cd /usr/share/nginx/html; touch ready healthz; exec nginx -g "daemon off;"
        image: nginx
EOF
kubectl apply -f web.yaml
kubectl expose deployment web --port=80
kubectl rollout status deployment/web
