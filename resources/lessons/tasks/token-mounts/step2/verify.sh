. /opt/orrery/token-mounts.sh
web_has_none() {
  local pod pods=$(pods_of web -n shop)
  [ -n "$pods" ] || found 'Deployment `web` has no pods' || return
  for pod in $pods; do
    not prints serviceAccountToken field "pod/$pod" .spec.volumes -n shop || found "Pod \`$pod\` still has a volume with a token. Restart Deployment \`web\` to replace the pod" || return
    ready "pod/$pod" -n shop || return
    kubectl -n shop exec "$pod" -- test ! -e $token || found "Pod $pod still has the file $token" || return
  done
}
check 'web runs without a token' web_has_none
guard 'New pods get no token' new_pods_have_none
guard 'inventory has its token' inventory_has_one
