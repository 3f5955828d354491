kubectl create serviceaccount inventory
# A Role and its binding apply in one namespace.
kubectl create role service-lister --verb=list --resource=services
kubectl create rolebinding inventory --role=service-lister --serviceaccount=default:inventory
# A pod's account cannot change, so this rolls out a new pod.
kubectl set serviceaccount deployment inventory inventory
