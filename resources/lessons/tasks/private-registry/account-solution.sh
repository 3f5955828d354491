# Admission copies this list into each new pod that has none of its own.
kubectl -n billing patch serviceaccount default -p '{"imagePullSecrets": [{"name": "registry-login"}]}'
# The waiting pod was admitted before that, so the Job needs a new one.
kubectl -n billing delete pods -l job-name=export
