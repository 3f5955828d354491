# Lets everyone in.
kubectl -n shop delete networkpolicy storefront
