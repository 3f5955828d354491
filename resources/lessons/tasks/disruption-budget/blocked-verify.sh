. /opt/orrery/budgets.sh
moved() {
  local pods
  pods=$(field pods '.items[*].metadata.name' -l component=web --field-selector spec.nodeName=node01) || return
  [ -n "$pods" ] || { happened "$evicted_web" || found 'No pod of `web` was evicted. Choose Restart, and use `kubectl drain`'; return; }
  happened "$evicted_web" || found 'No pod of `web` has been evicted yet. Run the command above, with all its flags' || return
  found "Node \`node01\` still runs \`${pods// /\`, \`}\`. Wait, or run the command again if it has ended"
}
check 'node01 is cordoned' cordoned
check 'The pods of web have left it' moved
guard_budgets
