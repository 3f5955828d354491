. /opt/orrery/lesson.sh
accepted=$(kubectl apply --dry-run=server -f agents.yaml -o name 2>/dev/null)
tolerates() { yq -e 'select(.kind == "DaemonSet") | .spec.template.spec.tolerations[0]' agents.yaml; }
check "The file's DaemonSet is valid" prints daemonset.apps/agent echo "$accepted"
check "The file's CronJob is valid" prints cronjob.batch/cleanup echo "$accepted"
check "The file's DaemonSet may run on controlplane" tolerates
check 'The cluster matches the file' kubectl diff -f agents.yaml
check 'CronJob cleanup has its schedule and command' satisfies cronjob/cleanup '.spec | .schedule == "0 4 * * *"
  and (.suspend | not) and .jobTemplate.spec.template.spec.containers[0].command == ["echo", "cleaned"]'
check 'agent runs nginx on both nodes' \
  equals '2 nginx' daemonset/agent '.status.numberReady} {.spec.template.spec.containers[0].image'
guard 'controlplane keeps its taint' unchanged node/controlplane .spec.taints
