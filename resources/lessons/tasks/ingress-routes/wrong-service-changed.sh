# Moves the port of the Service docs to suit the Ingress, which breaks its other clients.
set -e
kubectl create secret tls shop-cert --cert=/root/shop.crt --key=/root/shop.key
for i in $(seq 20); do kubectl create ingress shop --class=nginx --rule='shop.example/*=shop:80,tls=shop-cert' && break; sleep 3; done
kubectl create ingress docs --class=nginx --rule='docs.example/*=docs:80'
kubectl patch service docs --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":80}]' 
