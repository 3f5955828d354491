kubectl create ingress admin --class=nginx --rule='shop.example/admin*=admin:5678'
# The path moves to an Ingress of its own. While both have it, the older one wins.
kubectl patch ingress shop --type=json -p '[{"op":"remove","path":"/spec/rules/0/http/paths/1"}]'
