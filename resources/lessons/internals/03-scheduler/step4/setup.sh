set -e
. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
experiment 4
{ pod_manifest api 1500m; pod_manifest batch 2100m; pod_manifest db 1500m 'nodeSelector: {disk: ssd}'; } > waiting.yaml
queue_pods
