# The controller sees that the Secret no longer matches the Certificate, and issues it again.
kubectl -n shop delete secret shop-tls
