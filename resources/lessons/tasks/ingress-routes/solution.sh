# The Secret must be in the namespace of the Ingress.
kubectl create secret tls shop-tls --cert=/root/shop.crt --key=/root/shop.key
# "/*" makes the path a Prefix. The ports are those of the Services.
kubectl create ingress shop --class=nginx --rule='shop.example/*=shop:80,tls=shop-tls'
kubectl create ingress docs --class=nginx --rule='docs.example/*=docs:8080'
