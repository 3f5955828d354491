kubectl create serviceaccount inventory
kubectl create role service-lister --verb=list --resource=services
kubectl create rolebinding inventory --role=service-lister --group=system:serviceaccounts:default
kubectl set serviceaccount deployment inventory inventory
