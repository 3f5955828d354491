. /opt/orrery/lesson.sh

is_private() {
  saying 'The registry answers a request without a password with the status \(.). Undo your change to the registry' \
    prints '^401$' curl -s -m 2 -o /dev/null -w '%{http_code}' localhost:5001/v2/
}

has_login() {
  local config login again='Delete the Secret, and create it again'
  config=$(field secret/registry-login '.data.\.dockerconfigjson}{.data.\.dockercfg' -n billing) || return
  [ -n "$config" ] || found "Secret registry-login is not of the type docker-registry. $again" || return
  config=$(base64 -d <<< "$config" | jq '.auths // .')
  login=$(jq -r 'to_entries[] | select(.key | contains("localhost:5001")).value
    | if .auth then .auth | @base64d else .username + ":" + .password end' <<< "$config")
  [ -n "$login" ] ||
    found "Secret registry-login is for the server $(jq -r 'keys | join(", ")' <<< "$config"), not localhost:5001. $again" || return
  grep -qx orrery:orrery-password <<< "$login" && return
  if [[ $login == orrery:* ]]; then found "Secret registry-login has a wrong password. $again"
  else found "Secret registry-login has the user ${login%%:*}, not orrery. $again"; fi
}

is_default() {
  saying 'ServiceAccount default in billing has these imagePullSecrets: \([scan("\"name\":\"([^\"]*)")[0]] | words)' \
    prints '"registry-login"' \
    kubectl -n billing run probe-of-the-check --image=busybox --dry-run=server -o 'jsonpath={.spec.imagePullSecrets}'
}

same_job() {
  saying 'Job export was deleted and created again. Restart the lesson, and delete only its pod' \
    unchanged job/export .metadata.uid -n billing
}
