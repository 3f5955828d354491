kubectl -n shop delete ingress storefront
kubectl -n shop create ingress storefront --class=nginx --rule='/*=storefront:80'
