. /opt/orrery/lesson.sh
log=/var/log/kubernetes/audit.log
name=orrery-check-$(date +%s)
try() { kubectl -n shop --request-timeout=2s "$@" >/dev/null 2>&1; }
if try get --raw /readyz; then
  is_up=1
  try get secret $name
  try create secret generic $name --from-literal=key=value --dry-run=server
  try create rolebinding $name --clusterrole=view --user=nobody --dry-run=server
  try get secrets -n default -l $name
  try delete secret $name --dry-run=server
  try patch rolebinding kube-proxy -n kube-system -p "metadata: {annotations: {$name: x}}" --dry-run=server
  try delete rolebinding $name --dry-run=server
  try get --raw "/api/v1/namespaces/shop/secrets?watch=1&timeoutSeconds=1&labelSelector=$name"
  try patch secret payment-key -p "metadata: {annotations: {$name: x}}" --field-manager=$name --dry-run=server
  try replace --raw "/api/v1/namespaces/shop/secrets/$name?dryRun=All" -f - <<< "{\"metadata\": {\"name\": \"$name\"}}"
  try replace --raw "/apis/rbac.authorization.k8s.io/v1/namespaces/shop/rolebindings/$name?dryRun=All" -f - \
    <<< "{\"metadata\": {\"name\": \"$name\"}}"
  try get {configmap,pod,serviceaccount,deployment}/$name
  try create role $name --verb=get --resource=pods --dry-run=server
  try create clusterrolebinding $name --clusterrole=view --user=nobody --dry-run=server
  sleep 0.2
fi
events=$(tail -n 200 $log 2>/dev/null | grep -F $name)
logging() {
  [ -n "$is_up" ] || found 'The API server does not answer' || return
  [ -e $log ] || found "The node has no file $log"
}
has() { grep "\"resource\":\"$1\"" <<< "$events" | grep -q "$2"; }
secrets() {
  logging || return
  local verb
  for verb in get watch create update patch delete; do
    has secrets "\"verb\":\"$verb\"" || found "A request to $verb a Secret left no event" || return
  done
  has secrets '"verb":"list"' || found 'A request to list the Secrets of default left no event' || return
  not has secrets '"re[a-z]*Object"' || found 'An event for a Secret has the body of the request or response'
}
bindings() {
  logging || return
  has rolebindings '"verb":"create".*"requestObject"' || found 'A new RoleBinding left no event with its body' || return
  has rolebindings '"verb":"patch".*"requestObject"' ||
    found 'A patch of a RoleBinding in kube-system left no event with its body' || return
  has rolebindings '"verb":"update".*"requestObject"' || found 'An update of a RoleBinding left no event with its body' || return
  has rolebindings '"verb":"delete"' || found 'A request to delete a RoleBinding left no event'
}
nothing_else() {
  logging || return
  local other=$(jq -r '.objectRef.resource // empty' <<< "$events" | grep -Evxm1 'secrets|rolebindings')
  [ -z "$other" ] || found "A request for $other is in the log"
}
check 'Secrets are logged without their contents' secrets
check 'RoleBindings are logged with their body' bindings
check 'Other resources are not logged' nothing_else
