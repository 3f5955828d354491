kubectl scale deployment green --replicas=3
kubectl scale deployment blue --replicas=0
