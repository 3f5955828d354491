# The waiting pod was admitted before that, so the Job needs a new one.
kubectl -n billing delete pods -l job-name=export
