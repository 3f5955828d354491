kubectl create secret generic shop-tls --from-file=shop.crt --from-file=shop.key
