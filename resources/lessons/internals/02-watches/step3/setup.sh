set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 3
reset_web
forget_steps
orrery-debug hold deployment-controller
kubectl scale deployment web --replicas=2
sleep 1
orrery-debug delay deployment-controller 1h
