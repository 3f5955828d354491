kubectl label $(kubectl get pods -o name | head -n 1) app=debug --overwrite
orrery-debug step replicaset-controller
kubectl get pods --show-labels
