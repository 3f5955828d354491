kubectl create ingress admin --class=nginx --rule='shop.example/admin*=admin:5678'
head -n -4 shop.yaml | kubectl apply -f -
