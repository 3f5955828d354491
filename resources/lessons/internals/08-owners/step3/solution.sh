kubectl delete deployment web --cascade=foreground --wait=false
kubectl get deployments,replicasets,pods -o custom-columns=KIND:.kind,FINALIZERS:.metadata.finalizers
while orrery-debug step garbage-collector-controller; do sleep 1; done
