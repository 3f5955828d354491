# Fits, but reserves ten times too much.
kubectl -n shop set resources deployment/storefront --requests=cpu=1
