. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
can() { kubectl auth can-i --request-timeout=3s "$@"; }
support() { can --as=someone --as-group=support "$@"; }
withdrawn() {
  saying 'A ClusterRoleBinding still names it' \
    satisfies clusterrolebindings 'all(.items[].subjects[]?; .kind != "Group" or .name != "support")'
}
grants='any(.rules[]?; any(.apiGroups[]?; . == "") and any(.resources[]?; . == "{{param.extra.resource}}")
  and any(.verbs[]; . == "{{param.extra.verb}}"))'
# helpdesk can already get and list pods, and those verbs add nothing on the subresource.
extra_role() {
  local rights='[.rules[]? | "\(.verbs[]) \((.resources // .nonResourceURLs)[])"]'
  saying "helpdesk-extra allows: \\($rights | words)" satisfies clusterrole/helpdesk-extra "$rights"'
    - ["\("get", "list") \("pods", "{{param.extra.resource}}")", "{{param.extra.verb}} {{param.extra.resource}}"] == []' &&
    saying 'helpdesk-extra has no rule for that in the core API group' satisfies clusterrole/helpdesk-extra "$grants" &&
    saying 'helpdesk does not have the rules of helpdesk-extra' satisfies clusterrole/helpdesk "$grants"
}
bound() {
  satisfies rolebindings 'any(.items[]; .roleRef.name == "helpdesk" and any(.subjects[]; .name == "support"))' $ns &&
    support list services $ns && not support list services -n default && not support delete pods $ns
}
{{#hard}}
scales() {
  can patch deployments/queue --subresource=scale --as=noor $ns && can get deployments/queue --as=noor $ns &&
    not can patch deployments/billing --subresource=scale --as=noor $ns &&
    not can update deployments/billing --subresource=scale --as=noor $ns &&
    saying 'noor can read other Deployments' not can get deployments/billing --as=noor $ns &&
    saying 'noor can list all Deployments' not can list deployments --as=noor $ns &&
    saying 'noor has rights in other namespaces' not can patch deployments/queue --subresource=scale --as=noor -n default &&
    only_rights '(get|list|watch) deployments.apps(/scale)?|(patch|update) deployments.apps/scale' noor {{param.ns}}
}
metrics() {
  can get /metrics --as=uptime && not can get /logs --as=uptime && not can post /metrics --as=uptime &&
    not can list pods --as=uptime && saying 'uptime can get other paths too' not can get /metrics/slis --as=uptime
}
{{/hard}}
check 'No ClusterRoleBinding names the group support' withdrawn
check 'helpdesk aggregates the labelled roles, without Secrets' satisfies clusterrole/helpdesk '
  (.aggregationRule | tostring | contains("example.com/helpdesk")) and
  ([.rules[].resources[]] | index("pods") and index("services") and (index("secrets") | not))'
check 'helpdesk-extra lets helpdesk {{param.extra.text}}, and no more' extra_role
check 'support has helpdesk in {{param.ns}} only' bound
{{#hard}}
check 'noor can scale queue, and change nothing else' scales
check 'uptime can get /metrics, and no more' metrics
{{/hard}}
guard 'The group platform keeps its access' \
  saying 'It can no longer delete Deployments in every namespace' can delete deployments -A --as=someone --as-group=platform
guard 'desk-settings keeps its rules' unchanged clusterrole/desk-settings .rules
