# The rollout finishes, on the old version.
kubectl -n shop rollout resume deployment/storefront
kubectl -n shop rollout undo deployment/storefront
