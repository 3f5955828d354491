kubectl expose deployment api --port=80 --type=LoadBalancer
kubectl delete service second
