kubectl set image deployment/web nginx=nginx:1.27
orrery-debug release deployment-controller
kubectl rollout status deployment/web
kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}'
