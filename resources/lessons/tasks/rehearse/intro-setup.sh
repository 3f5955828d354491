set -e
. /opt/orrery/lesson.sh
kubectl apply -f web.yaml
kubectl rollout status deployment/web
sleep 6
eventually responds web 80
