set -e
. /opt/orrery/lesson.sh
kubectl cordon node02 node03
kubectl create deployment cache --image=redis:7 --replicas=2
kubectl create deployment web --image=nginx --replicas=4
kubectl rollout status deployment/cache
kubectl rollout status deployment/web
kubectl uncordon node02 node03
remember nodes '.items[*].metadata.labels} {.items[*].spec'
