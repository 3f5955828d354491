set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 3
new_rules
kubectl run first --image=nginx
