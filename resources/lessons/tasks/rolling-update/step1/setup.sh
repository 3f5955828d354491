set -e
. /opt/orrery/lesson.sh
kubectl create deployment web --image=nginx:1.26 --replicas=3
kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":3,"maxUnavailable":2}}}}'
kubectl rollout status deployment/web
remember deployment/web .metadata.uid
