# 100m is 100 millicores, or 0.1. Without the m, the number means whole CPUs.
kubectl -n shop set resources deployment/storefront --requests=cpu=100m
