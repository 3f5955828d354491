# The running pod of inventory keeps its token, but the next one gets none.
kubectl -n shop patch serviceaccount default inventory -p 'automountServiceAccountToken: false'
kubectl -n shop rollout restart deployment/web
