# Connections are spread evenly over the pods, so 3 to 1 gives green a quarter.
kubectl scale deployment blue --replicas=3
kubectl scale deployment green --replicas=1
