kubectl create secret tls edge --cert=edge.crt --key=edge.key
kubectl delete ingress shop
kubectl create ingress edge --class=nginx --rule='shop.example/*=shop:5678,tls=edge' \
  --annotation=nginx.ingress.kubernetes.io/ssl-redirect=false
