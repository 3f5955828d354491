. /opt/orrery/access.sh
file=$(flag --authentication-config 2>/dev/null)
configured() {
  manifest_is_valid || return
  [ "$(flag --anonymous-auth)" != false ] ||
    found '`--anonymous-auth=false` refuses the probes too. Replace that flag with `--authentication-config`' || return
  [ -n "$file" ] || is_up || return
  [ -n "$file" ] || found '`kube-apiserver.yaml` has no flag `--authentication-config` yet. Add it under `command`, and save' || return
  [ -f "$file" ] || found "\`--authentication-config\` is \`$file\`, which does not exist. Use \`/etc/kubernetes/pki/authentication.yaml\`"
}
# answers STATUS PATH
answers() {
  local code=$(status "$2")
  [ "$code" = "$1" ] || found "An anonymous request for \`$2\` gets $code, not $1. Wait for the restart. If you have changed \`authentication.yaml\` since then, restart the API server as the hints say"
}
excepted() { yq -o json "$file" | jq -r '.anonymous.conditions[]?.path' | grep -Ev '^/(livez|readyz|healthz)(/|$)'; }
closed() {
  local path
  configured && is_up || return
  # Any path that the configuration names could be an exception.
  for path in /api/v1/namespaces/default /version /api /metrics $(excepted); do answers 401 "$path" || return; done
}
healthy() { configured && is_up && answers 200 /livez && answers 200 /readyz && answers 200 /healthz; }
if_up() { ! is_up || "$@"; }
check 'Requests without credentials get 401' closed
check 'The health checks need no credentials' healthy
guard 'The token letmein gets 401' if_up token_refused
guard 'The anonymous user has no rights' if_up no_rights
