. /opt/orrery/lesson.sh

# answers STATUS FILE SUBJECT ADVICE: a request with the token in the file gets this status.
answers() {
  local code=$(curl -sk -m 2 -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $(cat "$2")" \
    https://controlplane:6443/apis/apps/v1/namespaces/ci/deployments)
  [ "$code" != 000 ] || found "A request with $3 cannot be sent, or gets no answer" || return
  [ "$code" = "$1" ] || found "A request with $3 gets the HTTP status $code. $4"
}
# revoked SECRET SUBJECT: the token that this Secret held at the start no longer authenticates.
revoked() {
  local advice='The API server remembers a valid token for 10 seconds'
  ! field "secret/$1" .metadata.name -n ci || advice="Secret \`$1\` still exists. Delete it"
  answers 401 "/opt/orrery/$1.token" "$2" "$advice"
}
no_legacy_tokens() {
  conforms secrets '.items[] | must(.metadata.annotations."kubernetes.io/service-account.name" != "deployer";
    "still has a Secret whose annotation kubernetes.io/service-account.name is `deployer`. Find it with `kubectl -n ci describe secrets`, and delete it")' -n ci &&
    revoked nightly 'the second token'
}
metrics_unharmed() {
  guard 'The token of metrics still authenticates' answers 403 /opt/orrery/scraper.token 'the token of metrics' \
    'Secret scraper had to stay. A revoked token cannot come back, so restart the lesson'
}
