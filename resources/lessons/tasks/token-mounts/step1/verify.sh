. /opt/orrery/lesson.sh
token=/var/run/secrets/kubernetes.io/serviceaccount/token
web_has_none() {
  local pod pods=$(pods_of web -n shop)
  [ -n "$pods" ] || found 'web has no pods' || return
  for pod in $pods; do
    kubectl -n shop exec "$pod" -- test ! -e $token || found "$pod still has a token, or is not running" || return
    not prints serviceAccountToken field "pod/$pod" .spec.volumes -n shop || found "$pod has a token in another place" || return
  done
}
new_pods_have_none() {
  local pod
  pod=$(kubectl -n shop run orrery-check --image=nginx --dry-run=server -o json) || return
  [[ $pod != *serviceAccountToken* ]] || found 'A new pod in shop would get a token'
}
inventory_has_one() {
  kubectl -n shop exec deployment/inventory -- test -s $token || found 'Its pod has none' || return
  field deployment/inventory .spec.template.spec -n shop | jq '{apiVersion: "v1", kind: "Pod", metadata: {name: "orrery-check"}, spec: .}' |
    kubectl -n shop create --dry-run=server -o json -f - | grep -q serviceAccountToken || found 'Its next pod would get none'
}
check 'web runs without a token' web_has_none
check 'New pods get no token' new_pods_have_none
guard 'inventory has its token' inventory_has_one
