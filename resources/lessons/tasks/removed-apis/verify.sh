. /opt/orrery/lesson.sh
accepted=$(kubectl apply --dry-run=server -f agents.yaml -o name 2>/dev/null)
tolerates() {
  kubectl create --dry-run=client -f agents.yaml -o json |
    jq -es 'any(.[] | .items[]? // . | select(.kind == "DaemonSet"); .spec.template.spec.tolerations[0])'
}
check "The file's DaemonSet is valid" saying 'kubectl apply does not accept a DaemonSet agent from agents.yaml' \
  prints daemonset.apps/agent echo "$accepted"
check "The file's CronJob is valid" saying 'kubectl apply does not accept a CronJob cleanup from agents.yaml' \
  prints cronjob.batch/cleanup echo "$accepted"
check "The file's DaemonSet may run on controlplane" saying 'agents.yaml has no DaemonSet with a toleration' tolerates
check 'The cluster matches the file' is_applied -f agents.yaml
check 'CronJob cleanup has its schedule, image and command' \
  saying '\(.spec | "It runs \(.jobTemplate.spec.template.spec.containers[0]
    | "\(.command + .args // [] | join(" ") | tojson) in \(.image)") at \(.schedule | tojson)"
    + (if .timeZone then " in \(.timeZone)" else "" end) + if .suspend then ", and is suspended" else "" end)' \
  satisfies cronjob/cleanup '.spec | .schedule == "0 4 * * *" and (.timeZone // "UTC" | endswith("UTC")) and (.suspend | not)
  and (.jobTemplate.spec.template.spec.containers[0]
    | .command + .args == ["echo", "cleaned"] and (.image | test("(^|/)busybox(:|$)")))'
check 'agent runs nginx on both nodes' \
  saying 'It runs \(.spec.template.spec.containers[0] | [.image, .command, .args] | flatten | words). Ready pods: \(.status.numberReady)' \
  satisfies daemonset/agent '.status.numberReady == 2
  and (.spec.template.spec.containers[0] | (.image | test("(^|/)nginx(:latest)?$")) and .command + .args == null)'
guard 'controlplane keeps its taint' unchanged node/controlplane .spec.taints
