orrery-debug hold garbage-collector-controller
kubectl delete deployment web
kubectl patch $(kubectl get replicasets -o name) --type=merge -p '{"metadata":{"ownerReferences":null}}'
orrery-debug release --all
