. /opt/orrery/lesson.sh

token=/var/run/secrets/kubernetes.io/serviceaccount/token
new_pods_have_none() {
  local pod
  pod=$(kubectl -n shop run orrery-check --image=nginx --dry-run=server -o json) || return
  [[ $pod != *serviceAccountToken* ]] ||
    conforms serviceaccount/default '"in `shop` has \(if .automountServiceAccountToken then "automountServiceAccountToken true"
      else "no automountServiceAccountToken" end), so a new pod gets a token. Set that field to `false` in the account"' -n shop
}
inventory_has_one() {
  field deployment/inventory .spec.template.spec -n shop | jq '{apiVersion: "v1", kind: "Pod", metadata: {name: "orrery-check"}, spec: .}' |
    kubectl -n shop create --dry-run=server -o json -f - | grep -q serviceAccountToken ||
    found 'The next pod of `inventory` would get no token. Set `automountServiceAccountToken` back to true for `inventory`' || return
  kubectl -n shop exec deployment/inventory -- test -s $token || found 'The pod of `inventory` has no token. Restart its Deployment'
}
