kubectl run db --image=postgres:18
# The name is taken until the broken pod is gone.
kubectl delete pod db
kubectl run db --image=postgres:18 --env=POSTGRES_PASSWORD=letmein
