orrery-debug release --all
kubectl scale deployment web --replicas=4
