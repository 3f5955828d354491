orrery-debug hold garbage-collector-controller
kubectl delete deployment web
