# The class must be one that a controller serves, and the port one that the Service has.
kubectl -n shop delete ingress storefront
kubectl -n shop create ingress storefront --class=nginx --rule='shop.example/*=storefront:80'
