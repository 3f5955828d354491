set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 2
pod_manifest guest 100m > waiting.yaml
queue_pods
