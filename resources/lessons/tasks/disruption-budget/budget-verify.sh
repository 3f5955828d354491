. /opt/orrery/lesson.sh
again='Run `kubectl delete pdb web`, and create it again'
created() {
  field pdb/web .kind && return
  local other=$(field pdb '.items[0].metadata.name')
  [ -z "$other" ] || found "The budget is named \`$other\`. Run \`kubectl delete pdb $other\`, and create it as \`web\`" || return
  found 'There is no budget `web` in the namespace `default` yet. Create it with `kubectl create pdb`'
}
covered() {
  local selector pods
  created || return
  selector=$(selector_of pdb/web) || found "Budget \`web\` has an empty selector. $again" || return
  local has="Budget \`web\` has the selector \`$selector\`"
  [[ $selector != *pod-template-hash* ]] || found "$has, but \`pod-template-hash\` changes with each rollout. $again" || return
  pods=$(field pods '.items[*].metadata.name' -l "$selector")
  [ -n "$pods" ] || found "$has, which matches no pod. $again with a label that the pods of \`web\` have" || return
  [ "$pods" = "$(field pods '.items[*].metadata.name' -l component=web)" ] ||
    found "$has, which matches \`${pods// /\`, \`}\`. $again with a label that only the pods of \`web\` have" || return
  # A selector that only excludes ledger would cover the next component too.
  prints '^[^!]+(=| in \([^,]+\)$)' grep -Evx 'app(=shop| in \(shop\))' <<< "${selector//,/$'\n'}" ||
    found "$has, which would match the pods of a new component too. $again"
}
limited() {
  created && conforms pdb/web '.spec | (
    must(.minAvailable == null; "has `minAvailable: \(.minAvailable)`, which allows more evictions if `web` is scaled up"),
    must(.maxUnavailable == 1; "has `maxUnavailable: \(.maxUnavailable // "none")`")) + ". '"$again"' with `--max-unavailable=1`"'
}
check 'The budget selects only the pods of web' covered
check 'It allows one unavailable pod at any scale' limited
