# The Secret must be in the namespace of the Ingress.
kubectl create secret tls shop-tls --cert=/root/shop.crt --key=/root/shop.key
