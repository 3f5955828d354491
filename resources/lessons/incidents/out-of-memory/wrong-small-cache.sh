# Stops the kills, but takes the cache away.
kubectl -n shop set env deployment/catalog CACHE_MIB=50
