# The running pods change, and their replacements would not.
kubectl -n shop rollout resume deployment/storefront
kubectl -n shop rollout undo deployment/storefront
kubectl -n shop rollout status deployment/storefront
kubectl -n shop set image pods -l app=storefront app=nginx:1.27-alpine
