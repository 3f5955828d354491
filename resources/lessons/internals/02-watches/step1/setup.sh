set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 1
rm -f events.txt
kubectl delete configmap light --ignore-not-found
kubectl create configmap light
