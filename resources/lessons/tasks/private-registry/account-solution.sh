# Admission copies this list into each new pod that has none of its own.
kubectl -n billing patch serviceaccount default -p '{"imagePullSecrets": [{"name": "registry-login"}]}'
