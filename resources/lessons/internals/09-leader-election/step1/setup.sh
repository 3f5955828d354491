set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 1
kubectl delete pod web --ignore-not-found
settle kube-scheduler
orrery-debug hold scheduler
kubectl run web --image=nginx
