kubectl apply -k /root/shop/staging
