. /opt/orrery/lesson.sh
token=$(kubectl create token scraper --request-timeout=3s)
# answers STATUS PATH [CURL FLAGS]
answers() {
  local code=$(curl -sk -m 2 -o /dev/null -w '%{http_code}' "${@:3}" "https://controlplane:10250$2")
  [ "$code" != 000 ] || found 'The kubelet does not answer on port 10250' || return
  [ "$code" = "$1" ] || found "A request for $2 gets $code"
}
closed() {
  systemctl is-active kubelet || found 'The kubelet is not running' || return
  not curl -s -m 1 http://controlplane:10255/healthz || found 'Port 10255 answers' || return
  local port=$(kubectl get --raw /api/v1/nodes/controlplane/proxy/configz --request-timeout=3s |
    jq '.kubeletconfig.readOnlyPort | select(. > 0)')
  [ -z "$port" ] || found "The read-only port has only moved, to $port"
}
logs() { kubectl logs visitor --tail=1 --request-timeout=3s || found 'It fails for the pod visitor'; }
check 'A caller without credentials gets 401' answers 401 /pods
check 'scraper gets 403 for /pods' answers 403 /pods -H "Authorization: Bearer $token"
check 'The read-only port is closed' closed
guard 'scraper reads /metrics' answers 200 /metrics -H "Authorization: Bearer $token"
guard 'kubectl logs works' logs
