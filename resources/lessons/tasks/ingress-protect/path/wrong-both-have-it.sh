kubectl create ingress admin --class=nginx --rule='shop.example/admin*=admin:5678'
