set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 3
pod_manifest big 3 > waiting.yaml
queue_pods
