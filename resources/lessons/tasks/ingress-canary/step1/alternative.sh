kubectl create ingress shop-canary --class=nginx --rule='shop.example/*=shop-v2:80' \
  --annotation=nginx.ingress.kubernetes.io/canary=true \
  --annotation=nginx.ingress.kubernetes.io/canary-weight=200 \
  --annotation=nginx.ingress.kubernetes.io/canary-weight-total=1000
