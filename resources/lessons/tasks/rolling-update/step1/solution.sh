# The strategy is outside the pod template, so changing it starts no rollout.
kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":2,"maxUnavailable":0}}}}'
# This changes the template. "nginx" on the left is the container's name.
kubectl set image deployment/web nginx=nginx:1.27
