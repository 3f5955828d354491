# The name resolves, to a pod that is not the back end.
kubectl -n shop run backend --image=nginx --port=80 --expose
