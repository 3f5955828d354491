set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 2
kubectl apply -f rules.yaml
eventually satisfies quota/budget .status.used
