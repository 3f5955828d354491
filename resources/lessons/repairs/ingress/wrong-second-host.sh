# Routes a second host too.
kubectl -n shop delete ingress storefront
kubectl -n shop create ingress storefront --class=nginx --rule='shop.example/*=storefront:80' \
  --rule='www.shop.example/*=storefront:80'
