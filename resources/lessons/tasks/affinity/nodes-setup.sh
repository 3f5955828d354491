set -e
. /opt/orrery/lesson.sh
kubectl cordon node02 node03
kubectl apply -f cache.yaml -f web.yaml
kubectl rollout status deployment/cache
kubectl rollout status deployment/web
kubectl uncordon node02 node03
remember nodes '.items[*].metadata.labels} {.items[*].spec'
