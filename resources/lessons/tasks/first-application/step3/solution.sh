# Use your own name, and the address that the first command prints.
kubectl get service hello
curl 10.96.0.80
