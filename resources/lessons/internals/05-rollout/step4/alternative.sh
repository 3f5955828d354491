kubectl set image deployment/web nginx=nginx:1.27
kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":"0%","maxUnavailable":"50%"}}}}'
orrery-debug release --all
