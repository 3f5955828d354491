# Never shrinks after the sale.
kubectl -n shop patch hpa search -p '{"spec": {"minReplicas": 8, "maxReplicas": 12}}'
