kubectl logs web
# What follows -- runs in the container.
kubectl exec web -- touch /tmp/visited
