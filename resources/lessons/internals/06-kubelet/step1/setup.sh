set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 1
kubectl delete pod web --ignore-not-found
orrery-debug hold kubelet/node01
