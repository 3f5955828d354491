. /opt/orrery/lesson.sh
status() {
  curl -sk -m 2 -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $(cat "$1")" \
    https://controlplane:6443/apis/apps/v1/namespaces/ci/deployments
}
answers() {
  local code=$(status "$2")
  [ "$code" = "$1" ] || found "A request with it gets $code"
}
no_legacy_tokens() {
  local owners
  owners=$(field secrets '.items[*].metadata.annotations.kubernetes\.io/service-account\.name' -n ci) || return
  [[ " $owners " != *' deployer '* ]] || found 'A Secret in ci still holds a token of deployer' || return
  answers 401 /opt/orrery/nightly.token
}
issued() { [ -s /root/ci.token ] || found '/root/ci.token is missing or empty'; }
claims() { jq -Re 'split(".")[1] | gsub("-"; "+") | gsub("_"; "/") | @base64d | fromjson | '"$1" /root/ci.token; }
works() {
  issued && answers 200 /root/ci.token &&
    { claims '.sub == "system:serviceaccount:ci:deployer"' || found 'The token is of another account'; }
}
limited() {
  issued || return
  claims '.exp and .exp - .iat <= 28800' || found 'The token lasts longer than 8 hours' || return
  claims '.["kubernetes.io"].secret.name == "ci-session"' || found 'The token is not bound to ci-session'
}
check 'The leaked token gets 401' answers 401 /opt/orrery/deployer-token.token
check 'deployer has no token that never expires' no_legacy_tokens
check 'The new token lists Deployments as deployer' works
check 'It expires, and is bound to ci-session' limited
guard 'The token of metrics still authenticates' answers 403 /opt/orrery/scraper.token
