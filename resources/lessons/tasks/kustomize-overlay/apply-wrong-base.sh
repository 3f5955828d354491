kubectl apply -k /root/shop/base
