kubectl create serviceaccount inventroy
kubectl set serviceaccount deployment inventory inventory
