kubectl create priorityclass critical --value=100000 --global-default
kubectl rollout restart deployment/checkout
