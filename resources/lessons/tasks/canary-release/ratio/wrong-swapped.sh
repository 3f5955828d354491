kubectl scale deployment blue --replicas=1
kubectl scale deployment green --replicas=3
