kubectl delete quota budget
kubectl create -f second.yaml
kubectl apply -f rules.yaml
