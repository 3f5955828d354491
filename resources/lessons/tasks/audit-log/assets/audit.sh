. /opt/orrery/lesson.sh
manifest=/etc/kubernetes/manifests/kube-apiserver.yaml

manifest_is_valid() { valid_static_pod $manifest; }

# flag NAME: prints its value in the manifest.
flag() { yq -o json $manifest | jq -r --arg flag "$1=" '[.spec.containers[0].command[] | select(startswith($flag))] | last // "" | ltrimstr($flag)'; }

# is_up: the API server answers. If it does not, its last container may say why.
is_up() {
  kubectl get --raw /version --request-timeout=2s && return
  manifest_is_valid || return
  local log unknown='unknown flag: (--[a-z-]+)' missing='open ([^ :]+): no such file'
  log=$(crictl logs --tail=5 "$(crictl ps -aq --name kube-apiserver | head -1)" 2>&1)
  [[ ! $log =~ $unknown ]] || found "The API server does not know the flag \`${BASH_REMATCH[1]}\`. Correct it in \`kube-apiserver.yaml\`, and wait" || return
  [[ ! $log =~ $missing ]] || found "The API server cannot start, because it finds no file \`${BASH_REMATCH[1]}\`. Correct or remove its flag in \`kube-apiserver.yaml\`, and wait" || return
  found 'The API server does not answer. A restart takes up to a minute, or longer after several in a row. If it stays down, find its container with `crictl ps -a`, and read `crictl logs ID`'
}

# has_flag NAME VALUE
has_flag() {
  manifest_is_valid || return
  local value=$(flag "$1")
  # A misspelt flag stops the API server, whose log names it.
  [ -n "$value" ] || is_up || return
  [ -n "$value" ] || found "\`kube-apiserver.yaml\` has no flag \`$1\` yet. Add it under \`command\`, and save" || return
  [ "$value" = "$2" ] || found "\`$1\` is \`$value\`. Change it to \`$2\`, and save"
}

# has_read FILE: the API server has started since the file last changed.
has_read() {
  local started
  is_up || return
  started=$(crictl inspect "$(crictl ps -q --name kube-apiserver)" | jq -r .status.startedAt)
  (($(date -d "$started" +%s) >= $(stat -c %Y "$1"))) ||
    found "The API server has not read \`${1##*/}\` since the file changed. Restart the API server with \`crictl stop\`"
}

policy=/etc/kubernetes/pki/audit.yaml
log=/var/log/kubernetes/audit.log

policy_conforms() {
  local json
  valid_yaml $policy && json=$(yq -o json $policy) || return
  json_conforms '`audit.yaml`' '(.rules[]?.level | must(. != "LEVEL"; "still has the word `LEVEL`. Replace it, and save"),
    must(IN("None", "Metadata", "Request", "RequestResponse"); "has the level `\(.)`. Write `Metadata`, `Request` or `RequestResponse`, with these capital letters")),
    (.rules[]?.resources[]? | must(type == "object";
      "has `\(.)` directly in the `resources` of a rule. Indent the inner `resources:` as far as the word `group`")), '"$1" "$json"
}

# mount_path: prints where the API server's container sees the node's /var/log/kubernetes.
mount_path() {
  yq -o json $manifest | jq -er '.spec | first(.volumes[] | select(.hostPath.path // "" | rtrimstr("/") == "/var/log/kubernetes").name) as $name
    | first(.containers[0].volumeMounts[] | select(.name == $name)).mountPath | rtrimstr("/")'
}

# send_requests: makes requests that change nothing, and sets $events to the lines that they left in the log.
send_requests() {
  local name=orrery-check-$(date +%s)
  try() { kubectl -n shop --request-timeout=2s "$@" >/dev/null 2>&1; }
  if try get --raw /readyz; then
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
}

has() { grep "\"resource\":\"$1\"" <<< "$events" | grep -q "$2"; }
logging() { is_up && { [ -e $log ] || found "The node has no file \`$log\` yet. Wait for the API server to restart"; }; }

secrets_logged() {
  local verb advice='Give `secrets` a rule with the level `Metadata` and no `verbs` or `namespaces`, and restart the API server'
  logging || return
  for verb in get watch create update patch delete; do
    has secrets "\"verb\":\"$verb\"" || found "A request to \`$verb\` a Secret left no line in the log. $advice" || return
  done
  has secrets '"verb":"list"' || found "A request for the Secrets of \`default\` left no line in the log. $advice" || return
  ! has secrets '"re[a-z]*Object"' || found "The log has the contents of a Secret. $advice"
}
