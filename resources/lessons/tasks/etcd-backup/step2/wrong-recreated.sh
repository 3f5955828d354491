kubectl create namespace orders
kubectl -n orders create configmap ledger --from-literal=balance=4200
