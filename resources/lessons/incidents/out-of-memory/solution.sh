# 200 MiB of cache and the server fit into 256Mi. Four such pods, three and one for a rollout, fit into the quota.
kubectl -n shop set resources deployment catalog --requests=memory=256Mi --limits=memory=256Mi
kubectl -n shop rollout status deployment/catalog
