. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# template DEPLOYMENT FILTER: the filter is true of the spec of its pods.
template() { satisfies "deployment/$1" ".spec.template.spec | $2" $ns; }
# inside DEPLOYMENT CONTAINER COMMAND...
inside() { kubectl exec $ns "$(pods_of "$1" $ns | head -1)" -c "$2" -- "${@:3}"; }
# valid TOKEN ACCOUNT [AUDIENCE]: the API server accepts the token.
valid() {
  [ -n "$1" ] && prints "^system:serviceaccount:{{param.ns}}:$2\$" \
    kubectl create -f - -o 'jsonpath={.status.user.username}' <<< "{apiVersion: authentication.k8s.io/v1,
      kind: TokenReview, spec: {token: $1, audiences: [$3]}}"
}
# lasts TOKEN SECONDS
lasts() {
  cut -d. -f2 <<< "$1" | tr _- /+ | jq -Re "@base64d | fromjson | .exp - .iat == $2"
}
has_no_api_token() {
  equals false serviceaccount/courier .automountServiceAccountToken $ns && rolled_out deployment/courier 1 $ns &&
    template courier '.serviceAccountName == "courier"' &&
    inside courier courier test ! -e /var/run/secrets/kubernetes.io/serviceaccount/token
}
has_partner_token() {
  local token
  token=$(inside courier courier cat /var/run/partner/token) && valid "$token" '[a-z]+' {{param.audience}} &&
    lasts "$token" {{param.life.seconds}} && template courier '
      any(.volumes[].projected.sources[]?; .serviceAccountToken.audience == "{{param.audience}}") and
      all(.containers[0].volumeMounts[]; .subPath == null)'
}
watcher_has_token() {
  rolled_out deployment/watcher 1 $ns && equals false serviceaccount/observer .automountServiceAccountToken $ns &&
    valid "$(inside watcher watcher cat /var/run/secrets/kubernetes.io/serviceaccount/token)" observer
}
is_issued() {
  local token
  token=$(cat answers/deployer.token) && valid "$token" deployer && lasts "$token" $(({{param.hours}} * 3600))
}
check 'courier runs as its own account, with no API token' has_no_api_token
check 'It has a renewed token for {{param.audience}} that lasts {{param.life.text}}' has_partner_token
check 'watcher has a token of observer, whose default is unchanged' watcher_has_token
check 'deployer.token is valid, and lasts {{param.hours}} hours' is_issued
{{#hard}}
is_revoked() {
  not kubectl get secret/pipeline-b $ns && kubectl get secret/pipeline-a $ns &&
    unchanged serviceaccount/deployer .metadata.uid $ns
}
check 'Only the lasting token of deployer is revoked' is_revoked
{{/hard}}
