. /opt/orrery/lesson.sh
kubectl -n sandbox delete pod "$(pods_of web -n sandbox | head -1)"
