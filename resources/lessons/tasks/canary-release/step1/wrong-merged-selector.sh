# A patch merges maps, so "track: blue" stays in the selector.
kubectl scale deployment blue --replicas=3
kubectl scale deployment green --replicas=1
kubectl patch service shop -p '{"spec":{"selector":{"app":"shop"}}}'
