kubectl rollout undo deployment hello
sleep 5
kubectl rollout undo deployment hello
