set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 2
new_pods run=blue blue
orrery-debug hold kube-proxy/controlplane
kubectl label pod blue app=web
sleep 3
