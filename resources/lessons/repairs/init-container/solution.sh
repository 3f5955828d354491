# A Deployment has no DNS name. The Service gives it the one that the init container asks for.
kubectl -n shop expose deployment backend --port=80
