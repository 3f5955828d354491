. /opt/orrery/revoke-token.sh
claims=$(jq -Rc 'split(".")[1] | gsub("-"; "+") | gsub("_"; "/") | @base64d | fromjson' /root/ci.token 2>/dev/null)
# says CONDITIONS: the token's claims meet them.
says() {
  [ -e /root/ci.token ] || found 'There is no file `/root/ci.token` yet' || return
  [ -n "$claims" ] || found '`ci.token` holds no token. Read the error of `kubectl create token`, and run it again' || return
  json_conforms 'The token in ci.token' "$1" "$claims"
}
works() {
  says 'must(.sub == "system:serviceaccount:ci:deployer"; "is for \(.sub). Create it for `deployer` in ci")' &&
    answers 200 /root/ci.token ci.token 'Its Secret and the RoleBinding deploy must exist. Create the token again after its Secret'
}
check 'Secret ci-session exists' field secret/ci-session .metadata.name -n ci
check 'The new token lists Deployments as deployer' works
check 'It expires, and is bound to ci-session' says 'must(.exp; "never expires"),
  must(.exp - .iat <= 28800; "lasts \((.exp - .iat) / 3600) hours. Create it again with `--duration=8h`"),
  (."kubernetes.io".secret.name | must(. == "ci-session"; "is bound to \(. // "no Secret"). Create it again with both --bound-object flags"))'
guard 'The leaked token gets 401' revoked deployer-token 'the leaked token'
guard 'deployer has no token that never expires' no_legacy_tokens
metrics_unharmed
