kubectl scale deployment api --replicas=1
kubectl delete $(kubectl get pods -o name | grep web-)
