# The Deployment adopts the ReplicaSet again before it is deleted.
kubectl patch $(kubectl get replicasets -o name) --type=merge -p '{"metadata":{"ownerReferences":null}}'
sleep 2
kubectl delete deployment web
