kubectl delete $(kubectl get pods -o name | grep -m1 api-)
