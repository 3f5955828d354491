# The pods were never the problem.
kubectl rollout restart deployment api
