kubectl create serviceaccount inventory
kubectl set serviceaccount deployment inventory inventory
