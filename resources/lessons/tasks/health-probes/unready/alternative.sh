. /opt/orrery/lesson.sh
kubectl exec "$(pods_of web)" -- mv /usr/share/nginx/html/ready /tmp/
