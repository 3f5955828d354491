# Without a type, a Service has only a ClusterIP.
kubectl expose deployment api --port=80
kubectl delete service second
