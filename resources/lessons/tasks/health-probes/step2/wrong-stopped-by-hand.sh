. /opt/orrery/lesson.sh
kubectl exec "$(pods_of web)" -- sh -c 'kill 1' || true
