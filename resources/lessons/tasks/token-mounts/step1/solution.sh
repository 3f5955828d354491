kubectl -n shop patch serviceaccount default -p 'automountServiceAccountToken: false'
# Only new pods are affected.
kubectl -n shop rollout restart deployment/web
