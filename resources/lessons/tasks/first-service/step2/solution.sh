kubectl expose deployment api --port=80
# The address is in the column CLUSTER-IP.
kubectl get service api
