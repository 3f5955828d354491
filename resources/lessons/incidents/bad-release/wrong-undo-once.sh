# Returns to 1.5, which is broken too.
kubectl -n shop rollout undo deployment/storefront
