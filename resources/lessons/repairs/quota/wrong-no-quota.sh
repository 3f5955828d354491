kubectl -n shop delete quota budget
kubectl -n shop set resources deployment/storefront --requests=memory=64Mi
