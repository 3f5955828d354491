. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
wiki_runs() {
  rolled_out deployment/wiki {{param.most}} $ns && satisfies deployment/wiki \
    '.metadata.labels["{{param.label}}"] == "docs" and .spec.template.spec.containers[0].image == "nginx:1.27"' $ns
}
forum_runs() {
  rolled_out deployment/forum 1 $ns &&
    between 192Mi 192Mi "$(field deployment/forum '.spec.template.spec.containers[0].resources.limits.memory' $ns)"
}
answer() { sed 's|.*/||' "answers/$1" 2>/dev/null | xargs; }
rules_are_kept() {
  for name in house-rules pod-budget service-rules; do
    unchanged validatingadmissionpolicybindings '.items[*].spec' --field-selector=metadata.name=$name-governed || return
  done
  unchanged validatingadmissionpolicies '.items[*].spec' && unchanged namespace/{{param.ns}} .metadata.labels &&
    equals {{param.most}} configmap/ceilings .data.replicas -n governance
}
check 'wiki runs with as many replicas as are allowed' wiki_runs
check 'forum runs with the highest memory limit' forum_runs
check 'policy.txt names the policy that warns' test "$(answer policy.txt)" = service-rules
check 'user.txt names who may change the limit' test "$(answer user.txt)" = {{param.user.can}}
{{#hard}}
node_port() { kubectl -n $1 create service nodeport trial --tcp=80 --dry-run=server 2>&1; }
rejects_in_prod() {
  prints "'service-rules'.* denied" node_port {{param.ns}}-prod && node_port {{param.ns}} && node_port default
}
check 'That policy rejects requests in {{param.ns}}-prod only' rejects_in_prod
{{/hard}}
guard 'The policies, bindings, parameters and labels are unchanged' rules_are_kept
