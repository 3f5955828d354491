# Deployments are not in the core group.
kubectl get --raw /api/v1/namespaces/default/deployments/web > web.json || true
