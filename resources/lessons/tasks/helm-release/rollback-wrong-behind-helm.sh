kubectl -n site rollout undo deployment/web-nginx
kubectl -n site scale deployment web-nginx --replicas=2
