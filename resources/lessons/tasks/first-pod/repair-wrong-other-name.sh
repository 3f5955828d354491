kubectl run db --image=postgres:18
kubectl run db2 --image=postgres:18 --env=POSTGRES_PASSWORD=letmein
