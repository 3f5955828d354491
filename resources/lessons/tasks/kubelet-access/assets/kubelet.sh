. /opt/orrery/lesson.sh

config=/var/lib/kubelet/config.yaml
token=$(kubectl create token scraper --request-timeout=3s)
restart='run `systemctl restart kubelet`'

# status PATH [CURL FLAGS]: prints the HTTP status of the kubelet's answer, or 000.
status() { curl -sk -m 2 -o /dev/null -w '%{http_code}' "${@:2}" "https://controlplane:10250$1"; }

listening() {
  [ "$(status /healthz)" = 000 ] || return 0
  yq . $config || found "The kubelet cannot start, because \`config.yaml\` is not valid YAML. Correct the indentation, save, and $restart" || return
  found "The kubelet does not answer on port 10250. If that lasts, \`journalctl -u kubelet | tail\` says why. Correct your last edit, and $restart"
}

# answers STATUS FIELD VALUE PATH [CURL FLAGS]: if the status differs, names the field of config.yaml that decides it.
# A flag may set the same thing, so the file is read only to explain a failure.
answers() {
  local code=$(status "${@:4}") value
  [ "$code" != "$1" ] || return 0
  value=$(yq ".$2" $config) || found "\`config.yaml\` is not valid YAML. Correct the indentation, save, and $restart" || return
  [ "$value" = "$3" ] || found "In \`config.yaml\`, \`$2\` is \`${value/null/not set}\`. Set it to \`$3\`, save, and $restart" || return
  listening || return
  found "\`config.yaml\` has the right \`$2\`, but a request for \`$4\` still gets the status $code. To load the file, $restart"
}
refuses_anonymous() { answers 401 authentication.anonymous.enabled false /pods; }
limits_scraper() { answers 403 authorization.mode Webhook /pods -H "Authorization: Bearer $token"; }

_logs() {
  listening || return
  kubectl logs visitor --tail=1 --request-timeout=3s ||
    found "\`kubectl logs visitor\` fails. Keep \`authentication.x509.clientCAFile\` at \`/etc/kubernetes/pki/ca.crt\`, and $restart"
}
_metrics() { listening && answers 200 authentication.webhook.enabled true /metrics -H "Authorization: Bearer $token"; }
guard_clients() {
  guard 'scraper reads /metrics' _metrics
  guard 'kubectl logs works' _logs
}
