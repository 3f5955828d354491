kubectl scale deployment web --replicas=3
kubectl get pods -o wide
