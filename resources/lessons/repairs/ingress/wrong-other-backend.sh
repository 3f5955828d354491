# The same page, from another application.
kubectl -n shop run stand-in --image=nginx --port=80 --expose
kubectl -n shop delete ingress storefront
kubectl -n shop create ingress storefront --class=nginx --rule='shop.example/*=stand-in:80'
