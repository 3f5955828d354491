kubectl scale deployment api --replicas=1
# Its ReplicaSet and pods go with it.
kubectl delete deployment web
