kubectl create ingress admin --class=nginx --rule='shop.example/admin*=admin:5678'
# The path moves to an Ingress of its own. While both have it, the older one wins.
sed -i '/- path: \/admin/,$d' shop.yaml
kubectl apply -f shop.yaml
