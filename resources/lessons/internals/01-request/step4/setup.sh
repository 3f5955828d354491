set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 4
new_rules
kubectl run first --image=nginx
remember "${first[@]}"
remember quota/budget .spec
remember limitrange/defaults .spec
