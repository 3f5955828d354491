# The command replaces PostgreSQL.
kubectl run db --image=postgres:18 --env=POSTGRES_PASSWORD=letmein --command -- sleep infinity
