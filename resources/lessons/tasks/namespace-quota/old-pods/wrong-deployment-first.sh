# The Deployment came first, and applying the defaults again does not change its pods.
kubectl apply -f defaults.yaml
kubectl -n sandbox rollout status deployment/web
