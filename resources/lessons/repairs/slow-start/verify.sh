. /opt/orrery/lesson.sh
container() { field deployment/storefront ".spec.template.spec.containers[0].$1" -n shop; }
restarts_hung() {
  local delay
  delay=$(container livenessProbe.initialDelaySeconds)
  [ "${delay:-0}" -le 80 ] || found "A container that hangs in its first $delay seconds goes unnoticed" || return
  probes_server livenessProbe 60 deployment/storefront -n shop
}
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
check 'Service storefront responds on port 80' serves nginx storefront 80 storefront -n shop
guard 'The command is unchanged' saying 'The container runs: \(words)' \
  prints '^echo "[a-z0-9 ]*"; sleep 20; exec nginx -g "daemon off;"$' container \
  'command[2]'
guard 'A container that hangs would be restarted within a minute' restarts_hung
