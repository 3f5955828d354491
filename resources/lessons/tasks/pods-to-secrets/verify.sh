. /opt/orrery/lesson.sh
has_new_key() {
  local key
  key=$(kubectl -n billing exec deployment/billing -- cat /etc/bank/key) ||
    found 'No pod of billing runs in the namespace billing with the file /etc/bank/key' || return
  [ "$key" = practice-new-8135 ] || found 'The pod has another key than the one in /root/new-key' || return
  saying 'The Secret bank in billing does not hold the new key' \
    satisfies secret/bank 'any(.data[]; @base64d | startswith("practice-new-8135"))' -n billing &&
    saying 'The pods do not mount the Secret bank' satisfies deployment/billing \
      'any(.spec.template.spec.volumes[]; .secret.secretName, .projected.sources[]?.secret.name | . == "bank")' -n billing
}
apps_is_clean() {
  local left
  left=$(kubectl -n apps get deployment/billing secret/bank --ignore-not-found -o name) || return
  [ -z "$left" ] || found "apps still has $(echo $left)"
}
creates() { kubectl --as dana -n "$@" --image=busybox --dry-run=server 2>&1; }
refused='cannot create|denied request'
kept_out() {
  [[ $(creates billing run orrery-check) =~ $refused ]] || found 'dana can create a pod in billing' || return
  [[ $(creates billing create deployment orrery-check) =~ $refused ]] ||
    found 'dana can create a Deployment in billing, and so a pod'
}
works() { creates apps run orrery-check || found 'The API server refuses that now'; }
check 'billing runs in its own namespace with the new key' has_new_key
check 'The Deployment and the Secret have left apps' apps_is_clean
check 'dana cannot start pods in billing' kept_out
guard 'dana can run pods in apps' works
