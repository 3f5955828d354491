kubectl -n shop set resources deployment/storefront --limits=memory=1Gi
