kubectl create ingress sites --class=nginx \
  --rule='shop.example/=shop:80,tls=shop-tls' --rule='shop.example/index.html=shop:80' \
  --rule='docs.example/=docs:8080' --rule='docs.example/index.html=docs:8080'
