# The rolling update cannot create its first pod.
kubectl -n shop set resources deployment/storefront --requests=memory=64Mi
