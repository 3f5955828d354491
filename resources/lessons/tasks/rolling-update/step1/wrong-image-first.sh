kubectl set image deployment/web nginx=nginx:1.27
kubectl rollout status deployment/web
kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":2,"maxUnavailable":0}}}}'
