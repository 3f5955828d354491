kubectl create serviceaccount inventory
kubectl create rolebinding inventory --clusterrole=view --serviceaccount=default:inventory
kubectl set serviceaccount deployment inventory inventory
