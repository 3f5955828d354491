# Without the key auth, the controller answers 503.
echo "ada:$(openssl passwd -apr1 practice)" > auth
kubectl create secret generic admins --from-file=users=auth
kubectl patch ingress shop --type=json -p '[{"op":"remove","path":"/spec/rules/0/http/paths/1"}]'
kubectl create ingress admin --class=nginx --rule='shop.example/admin*=admin:5678' \
  --annotation=nginx.ingress.kubernetes.io/auth-type=basic \
  --annotation=nginx.ingress.kubernetes.io/auth-secret=admins
