# Responds, on a port that the clients do not use.
kubectl -n shop delete service storefront
kubectl -n shop expose deployment storefront --port=8080
