. /opt/orrery/lesson.sh

creates() { kubectl --as dana -n "$@" --image=busybox --dry-run=server 2>&1; }
kept_out() {
  local refused='cannot create|denied request' what
  if [[ ! $(creates billing run orrery-check) =~ $refused ]]; then what='a pod'
  elif [[ ! $(creates billing create deployment orrery-check) =~ $refused ]]; then what='a Deployment, and so a pod,'
  else return 0; fi
  found "\`dana\` can create $what in \`billing\`. These bindings name her: $(kubectl get rolebindings,clusterrolebindings -n billing -o json |
    jq -r '[.items[] | select(any(.subjects[]?; .name == "dana")) | "\(.kind) \(.metadata.name)"] | join(", ")'). Delete the binding that applies in \`billing\`"
}
works() {
  creates apps run orrery-check ||
    found '`dana` may not create pods in `apps` now. She needs a RoleBinding there with `--clusterrole=developer` and `--user=dana`'
}
has_new_key() {
  local key
  conforms secret/bank 'must(any(.data[]; @base64d | startswith("practice-new-8135"));
    "in `billing` does not hold the text of `/root/new-key`. Delete the Secret, and create it again with `--from-file`")' -n billing &&
    conforms deployment/billing 'must(any(pod.volumes[]; .secret.secretName, .projected.sources[]?.secret.name | . == "bank");
      "has no volume from Secret `bank`")' -n billing || return
  if ! key=$(kubectl -n billing exec deployment/billing -- cat /etc/bank/key); then
    rolled_out deployment/billing 1 -n billing &&
      conforms secret/bank '"has the entry \(.data | keys | shown), so the pod has no file `/etc/bank/key`. Delete it, and create it again with `--from-file=key=new-key`"' -n billing
    return 1
  fi
  [ "$key" = practice-new-8135 ] || found 'The pod still has another key in `/etc/bank/key`. Restart it with `kubectl -n billing rollout restart deployment billing`'
}
