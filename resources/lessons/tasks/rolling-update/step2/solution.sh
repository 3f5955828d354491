# This copies the whole template back from the previous ReplicaSet. --to-revision would choose another.
kubectl rollout undo deployment/web
