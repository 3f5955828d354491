. /opt/orrery/lesson.sh

# create NAMESPACE FIELDS
create() {
  kubectl -n "$1" create --dry-run=server -f - 2>&1 <<EOF
{"apiVersion": "v1", "kind": "Service", "metadata": {"name": "orrery-check"}, "spec": {"ports": [{"port": 80}], $2}}
EOF
}
denied() { [[ $("$@" 2>&1) == *ValidatingAdmissionPolicy*'denied request'* ]]; }
# stored FILTER: prints values from the spec of the policy in the cluster.
stored() { field validatingadmissionpolicy/internal-services .spec | jq -r "[$1] | join(\"; \")"; }
# lets_in TEXT EXPRESSION
lets_in() { found "$1. The policy tests $(stored '.validations[].expression | "`\(.)`"'). It needs $2"; }

no_load_balancer() {
  denied create people '"type": "LoadBalancer"' && return
  conforms validatingadmissionpolicybindings '(.items | max_by(.metadata.creationTimestamp)) | must(.; "has no ValidatingAdmissionPolicyBinding yet. Complete `binding.yaml`, and apply it"),
    ("has the binding \(.metadata.name), with" as $has | .spec
      | must(any(.validationActions[]; . == "Deny"); "\($has) the validationActions \(.validationActions | shown). Only Deny rejects a request"),
        must(.policyName == "internal-services"; "\($has) the policyName \(.policyName). The policy is named internal-services"),
        (.matchResources.namespaceSelector.matchLabels | must(IN(null, {exposure: "internal"}); "\($has) the matchLabels \(shown). They must be exposure: internal")))' &&
    lets_in 'people accepts a LoadBalancer Service' "a binding, and the expression \`object.spec.type != 'LoadBalancer'\`"
}
by_label() {
  satisfies validatingadmissionpolicies,validatingadmissionpolicybindings 'any(.items[].spec | .. | objects;
    .matchLabels.exposure? == "internal" or (.key == "exposure" and .values == ["internal"])
    or (.expression // "" | contains("exposure")))' ||
    found 'No binding selects namespaces by the label exposure=internal. A namespace that gets the label later must be covered too'
}
no_node_port() { denied create finance '"type": "NodePort"' || lets_in 'finance accepts a NodePort Service' 'an expression with `!=` and `NodePort`'; }
no_address() { denied create finance '"externalIPs": ["192.0.2.7"]' || lets_in 'finance accepts a Service with externalIPs' 'an expression with `!has` and `externalIPs`, with these capitals'; }
no_change() {
  local patch
  for patch in 'type: NodePort' 'externalIPs: [192.0.2.7]'; do
    denied kubectl -n people patch service directory -p "spec: {$patch}" --dry-run=server ||
      found "Service directory in \`people\` can be changed to $patch. In the cluster, the policy has the operations $(stored '.matchConstraints.resourceRules[].operations | join(", ")'). It needs \`CREATE\` and \`UPDATE\`" || return
  done
}
accepts() {
  local said
  said=$(create "$@") || {
    [[ $said != *'no such key'* ]] || found "The policy refuses a harmless Service in \`$1\`, because it reads the missing field \`${said##*no such key: }\`. Test for that field with \`has\`" || return
    found "The policy refuses a Service that \`$1\` should accept: ${said##*denied request: }"
  }
}
others_free() { accepts edge '"type": "NodePort"' && accepts default '"type": "LoadBalancer", "externalIPs": ["192.0.2.7"]'; }
not_too_strict() {
  guard 'ClusterIP Services are accepted' accepts finance '"type": "ClusterIP"'
  guard 'Other namespaces are free' others_free
  guard 'ledger works inside the cluster' prints balances responds ledger 80 -n finance
}
