# The quota ends as it began, and was exceeded in between.
kubectl -n shop patch quota budget -p '{"spec": {"hard": {"requests.memory": "2Gi"}}}'
kubectl -n shop set resources deployment/storefront --requests=memory=64Mi
kubectl -n shop rollout status deployment/storefront
kubectl -n shop patch quota budget -p '{"spec": {"hard": {"requests.memory": "512Mi"}}}'
