kubectl delete configmap ledger --wait=false
kubectl get configmap ledger -o yaml | tee archive.yaml
kubectl patch configmap ledger -p '{"metadata":{"finalizers":null}}'
