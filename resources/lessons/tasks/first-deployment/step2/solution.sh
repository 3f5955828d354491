# Your pods have other names, so this picks all those of api by their label. For one, type its name in place of -l app=api.
kubectl delete pods -l app=api
kubectl get pods
