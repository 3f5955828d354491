kubectl delete quota budget
kubectl create -f second.yaml
