set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 1
pod_manifest web 1 > waiting.yaml
queue_pods
