kubectl create secret tls shop-tls --cert=/root/shop.crt --key=/root/shop.key
kubectl create ingress shop --class=nginx --rule='shop.example/*=shop:80,tls=shop-tls'
kubectl create ingress docs --class=nginx --rule='docs.example/*=docs:8080' --rule='/*=docs:8080'
