kubectl scale deployment batch --replicas=1
