set -e
. /opt/orrery/lesson.sh
# A reboot empties the kernel's rules. A copy of kube-proxy writes them again, which leaves the rollout history alone.
equals yes daemonset/kube-proxy .spec.template.spec.nodeSelector.stopped -n kube-system || exit 0
# Service new must get none.
new=$(kubectl get service new --ignore-not-found -o json | jq 'del(.metadata.resourceVersion, .metadata.uid)')
kubectl delete service new --ignore-not-found
kubectl -n kube-system get daemonset kube-proxy -o json | jq '.metadata = {name: "restore-rules"} | del(.status)
  | .spec.selector.matchLabels = {app: "restore-rules"} | .spec.template.metadata.labels = {app: "restore-rules"}
  | del(.spec.template.spec.nodeSelector.stopped)' | kubectl -n kube-system apply -f -
kubectl -n kube-system rollout status daemonset/restore-rules --timeout=60s || true
# CoreDNS needs the rules to become ready, and only then gets its own.
kubectl -n kube-system rollout status deployment/coredns --timeout=60s || true
sleep 5
kubectl -n kube-system delete daemonset restore-rules --cascade=foreground --timeout=60s || true
[ -z "$new" ] || kubectl create -f - <<< "$new"
