kubectl patch deployment api -p '{"spec":{"replicas":1}}'
kubectl delete deployments -l app=web
