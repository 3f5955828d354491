. /opt/orrery/lesson.sh
config=$(kubectl config view -o json)
context_fits() {
  json_conforms 'Your kubeconfig' '(.contexts | named("auditor").context) as $context
    | must($context; "has no context `auditor` yet"),
      must(.clusters | named($context.cluster); "gives context auditor the cluster \($context.cluster | shown). Set it again with --cluster=\(.clusters[0].name)"),
      must(.users | named($context.user); "gives context auditor the user \($context.user | shown), but has no credentials with that name")' "$config"
}
uses_key() {
  context_fits || return
  kubectl config view --context auditor --minify --flatten -o 'jsonpath={.users[0].user.client-key-data}' | base64 -d | cmp - /root/auditor.key ||
    found 'The user of context `auditor` does not have the key `auditor.key`, or names a missing file. Run set-credentials again with both files'
}
identity() {
  local who
  context_fits || return
  who=$(kubectl --context auditor auth whoami -o 'jsonpath={.status.userInfo.username} {.status.userInfo.groups[*]}') ||
    found 'The API server does not accept context `auditor`. Its `--client-certificate` must be the certificate that the cluster issued' || return
  [ "$who" = 'auditor system:authenticated' ] || found "Context \`auditor\` is the user ${who%% *}, in the groups ${who#* }. Use the certificate of the CSR"
}
check 'Context auditor uses auditor.key' uses_key
check 'The API server knows it as auditor, with no extra group' identity
guard 'Your current context is still an administrator' \
  saying "Your current context is $(kubectl config current-context). Go back with kubectl config use-context $(jq -r '[.contexts[].name] - ["auditor"] | first' <<< "$config")" \
  kubectl auth can-i '*' '*'
