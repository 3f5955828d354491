. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
can() { kubectl auth can-i --request-timeout=3s "$@"; }
support() { can --as=someone --as-group=support "$@"; }
withdrawn() { satisfies clusterrolebindings 'all(.items[].subjects[]?; .kind != "Group" or .name != "support")'; }
extra_role() {
  satisfies clusterrole/helpdesk-extra '([.rules[].resources[]] - ["pods"] | unique) == ["{{param.extra.resource}}"]
    and all(.rules[]; .verbs - (if .resources == ["pods"] then ["get"] else ["get", "{{param.extra.verb}}"] end) == [])' &&
    satisfies clusterrole/helpdesk 'any(.rules[]; (.resources | index("{{param.extra.resource}}")) and (.verbs | index("{{param.extra.verb}}")))'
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
    only_rights 'get deployments.apps|(get|patch|update) deployments.apps/scale' noor {{param.ns}}
}
metrics() {
  can get /metrics --as=uptime && not can get /logs --as=uptime && not can post /metrics --as=uptime &&
    not can list pods --as=uptime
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
guard 'The group platform keeps its access' can delete deployments -A --as=someone --as-group=platform
guard 'desk-settings keeps its rules' unchanged clusterrole/desk-settings .rules
