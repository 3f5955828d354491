set -e
. /opt/orrery/lesson.sh
kubectl exec store -- sh -c 'echo 1042 > /data/orders'
remember pvc/data .spec.volumeName
