kubectl create ingress admin --class=nginx --rule='shop.example/admin*=admin:5678'
kubectl patch ingress shop --type=json -p '[{"op":"remove","path":"/spec/rules/0/http/paths/1"}]'
