apt-get install -y apache2-utils
kubectl create secret generic admins --from-literal="ada=$(htpasswd -nbB ada practice | cut -d: -f2)"
kubectl patch ingress shop --type=json -p '[{"op":"remove","path":"/spec/rules/0/http/paths/1"}]'
kubectl create ingress admin --class=nginx --rule='shop.example/admin*=admin:5678' \
  --annotation=nginx.ingress.kubernetes.io/auth-type=basic \
  --annotation=nginx.ingress.kubernetes.io/auth-secret=admins \
  --annotation=nginx.ingress.kubernetes.io/auth-secret-type=auth-map
