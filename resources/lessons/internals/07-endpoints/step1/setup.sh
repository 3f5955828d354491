set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 1
new_pods run=blue blue
kubectl run green --image=nginx --override-type=strategic \
  --overrides='{"spec":{"containers":[{"name":"green","readinessProbe":{"tcpSocket":{"port":81}}}]}}'
eventually equals Running pod/green .status.phase
orrery-debug hold endpointslice-controller
