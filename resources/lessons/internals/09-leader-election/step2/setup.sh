set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 2
kubectl delete pod next --ignore-not-found
settle kube-scheduler
