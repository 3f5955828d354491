# A controller has no memory to clear: it finds a valid Secret, and leaves it.
kubectl -n cert-manager rollout restart deployment/cert-manager
