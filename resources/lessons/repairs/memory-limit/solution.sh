# The process allocates 150 MiB. The limit leaves room above that, and stays under 512 MiB.
kubectl -n shop set resources deployment/storefront --limits=memory=256Mi
