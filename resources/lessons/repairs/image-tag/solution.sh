# The tag was misspelt.
kubectl -n shop set image deployment/storefront app=nginx:1.27-alpine
# A paused Deployment does not act on a new template.
kubectl -n shop rollout resume deployment/storefront
