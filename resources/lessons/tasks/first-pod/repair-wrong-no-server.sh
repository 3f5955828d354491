# The command replaces Redis.
kubectl run cache --image=redis:7 --command -- sleep infinity
