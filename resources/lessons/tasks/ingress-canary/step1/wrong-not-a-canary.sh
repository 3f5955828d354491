# The older Ingress keeps the path.
sleep 2
kubectl create ingress shop-canary --class=nginx --rule='shop.example/*=shop-v2:80' \
  --annotation=nginx.ingress.kubernetes.io/canary-weight=20
