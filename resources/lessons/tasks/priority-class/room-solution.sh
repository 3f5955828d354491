# The scheduler retries waiting pods in the order of their priority.
kubectl scale deployment checkout --replicas=0
