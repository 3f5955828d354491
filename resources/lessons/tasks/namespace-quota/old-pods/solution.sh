# Defaults are added when a pod is created.
kubectl -n sandbox rollout restart deployment/web
