# Your pods have other names, so this picks the first of api. You can type a name in place of $(...).
kubectl delete $(kubectl get pods -o name | grep -m1 api-)
kubectl get pods
