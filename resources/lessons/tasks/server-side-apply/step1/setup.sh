set -e
cat > web.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: nginx
        image: nginx:1.26
EOF
kubectl apply --server-side -f web.yaml
kubectl patch deployment web --field-manager=scaler -p 'spec: {replicas: 3}'
kubectl rollout status deployment/web
sed -i 's/1.26/1.27/' web.yaml
