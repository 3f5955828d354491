set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 2
new_web 0
kubectl set image deployment/web nginx=nginx:1.27
orrery-debug step deployment-controller web
eventually satisfies replicasets '[.items[].status.availableReplicas] | add == 4'
