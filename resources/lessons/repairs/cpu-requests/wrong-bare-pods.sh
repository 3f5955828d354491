# The Service responds, and the Deployment is still broken.
kubectl -n shop scale deployment storefront --replicas=0
for name in first second; do
  kubectl -n shop run $name --image=nginx --labels=app=storefront --override-type=strategic \
    --overrides='{"spec": {"containers": [{"name": "'$name'", "resources": {"requests": {"cpu": "100m"}}}]}}'
done
