kubectl delete deployment web; kubectl get deployments,replicasets,pods
while orrery-debug step garbage-collector-controller; do sleep 1; done
