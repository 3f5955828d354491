set -e
kubectl run shop-staging --image=nginx --labels=app=shop,env=staging
kubectl run shop-dev --image=nginx --labels=app=shop,env=dev
kubectl run shop-trial --image=nginx --labels=app=shop
kubectl run blog-prod --image=nginx --labels=app=blog,env=prod
kubectl run blog-dev --image=nginx --labels=app=blog,env=dev
kubectl create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 2
  selector:
    matchLabels: {app: shop, env: prod}
  template:
    metadata:
      labels: {app: shop, env: prod}
    spec:
      containers:
      - {name: nginx, image: nginx}
EOF
kubectl rollout status deployment/shop
