kubectl delete ingress admin
kubectl create ingress admin --class=nginx --rule='shop.example/admin*=admin:5678' \
  --annotation=nginx.ingress.kubernetes.io/auth-type=basic \
  --annotation=nginx.ingress.kubernetes.io/auth-secret=admins \
  --annotation=nginx.ingress.kubernetes.io/auth-secret-type=auth-map
