. /opt/orrery/audit.sh
send_requests
bindings() {
  local verb
  policy_conforms 'must(.rules[1] or any(.rules[0].resources[].resources[]?; . == "rolebindings"); "has only one rule. Add the rule for RoleBindings, and save")' &&
    logging && has_read $policy || return
  has rolebindings . || found 'Requests for RoleBindings leave no line in the log. Name the resource `rolebindings`, with the group of the example, and restart the API server' || return
  for verb in create patch update delete; do
    has rolebindings "\"verb\":\"$verb\"" ||
      found "A request to \`$verb\` a RoleBinding left no line in the log. List that verb, for all namespaces, and restart the API server" || return
    [ $verb = delete ] || has rolebindings "\"verb\":\"$verb\".*\"requestObject\"" ||
      found "The line for \`$verb\` does not have the RoleBinding that was sent. Use the level \`Request\`, and restart the API server" || return
  done
}
nothing_else() {
  local other=$(jq -r '.objectRef.resource // empty' <<< "$events" | grep -Evxm1 'secrets|rolebindings')
  [ -z "$other" ] || found "The log has a request for \`$other\`. Name only \`secrets\` and \`rolebindings\` in the policy, and restart the API server"
}
# Without events, the API server was down, which the first line reports.
still_secrets() { [ -z "$events" ] || secrets_logged; }
check 'RoleBindings are logged with their contents' bindings
guard 'Secrets are logged without their contents' still_secrets
guard 'Other resources are not logged' nothing_else
