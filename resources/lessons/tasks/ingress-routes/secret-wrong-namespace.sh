# The controller falls back to its own certificate.
kubectl -n ingress-nginx create secret tls shop-tls --cert=/root/shop.crt --key=/root/shop.key
