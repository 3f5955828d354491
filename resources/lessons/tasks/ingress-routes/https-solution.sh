kubectl create ingress shop --class=nginx --rule='shop.example/*=shop:80,tls=shop-tls'
