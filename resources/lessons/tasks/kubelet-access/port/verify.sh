. /opt/orrery/kubelet.sh
closed() {
  local flag port
  listening || return
  if curl -s -m 1 http://controlplane:10255/healthz; then port=10255
  else
    port=$(kubectl get --raw /api/v1/nodes/controlplane/proxy/configz --request-timeout=3s | jq '.kubeletconfig.readOnlyPort | select(. > 0)')
  fi
  [ -n "$port" ] || return 0
  flag=$(grep -Eo -- '^[^#]*--read-only-port[= ][1-9][0-9]*' /etc/default/kubelet)
  [ -z "$flag" ] || found "\`/etc/default/kubelet\` has \`--${flag##*--}\`. Set the number to \`0\`, save, and $restart" || return
  flag=$(yq '.readOnlyPort // 0' $config)
  [ "$flag" = 0 ] || found "\`config.yaml\` has \`readOnlyPort: $flag\`. Remove that line, save, and $restart" || return
  found "The running kubelet still has the read-only port $port. To load your change, $restart"
}
check 'The read-only port is closed' closed
guard 'A caller without credentials gets 401' refuses_anonymous
guard 'scraper gets 403 for /pods' limits_scraper
guard_clients
