. /opt/orrery/lesson.sh
token=/var/run/secrets/kubernetes.io/serviceaccount/token
web_has_none() {
  local pod pods=$(pods_of web -n shop)
  [ -n "$pods" ] || found 'web has no pods' || return
  for pod in $pods; do
    kubectl -n shop exec "$pod" -- test ! -e $token || found "$pod still has a token, or is not running" || return
  done
}
new_pods_have_none() {
  local pod
  pod=$(kubectl -n shop run orrery-check --image=nginx --dry-run=server -o json) || return
  [[ $pod != *serviceAccountToken* ]] || found 'A new pod in shop would get a token'
}
inventory_has_one() { kubectl -n shop exec deployment/inventory -- test -s $token || found 'Its pod has none'; }
check 'web runs without a token' web_has_none
check 'New pods get no token' new_pods_have_none
guard 'inventory has its token' inventory_has_one
