. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
is_replaced() { rolled_out statefulset/tally 3 $ns && ready pod/tally-0 $ns && not kubectl get deployment/tally $ns; }
have_identities() {
  local ordinal example={{param.identity.value}}
  for ordinal in 0 1 2; do
    saying "MEMBER in tally-$ordinal is "'\(rtrimstr("\n") | words)' \
      prints "^${example%1}$ordinal\$" kubectl exec tally-$ordinal $ns -- printenv MEMBER || return
  done
}
has_writer() {
  local selector
  selector=$(selector_of service/tally-writer '{matchLabels: .spec.selector}' $ns) &&
    prints 'statefulset.kubernetes.io/pod-name=|apps.kubernetes.io/pod-index=' echo "$selector" &&
    [ "$(endpoints_of tally-writer $ns)" = tally-{{param.leader}} ] &&
    prints '^tally-{{param.leader}}$' responds tally-writer 80 $ns
}
{{#hard}}
starts_together() {
  equals Parallel statefulset/tally .spec.podManagementPolicy $ns &&
    equals true service/{{param.peers}} .spec.publishNotReadyAddresses $ns
}
{{/hard}}
check 'A StatefulSet with 3 ready pods has replaced the Deployment' is_replaced
check 'The pods reach each other by name' \
  prints '^tally-1$' kubectl exec tally-0 $ns -- wget -qO- -T 2 http://tally-1.{{param.peers}}:8000
check 'Each pod has its identity in MEMBER' have_identities
check 'tally-writer leads to tally-{{param.leader}} alone' has_writer
{{#hard}}
check 'The pods start together, and have names before they are ready' starts_together
check 'An update reaches tally-2 only' equals 2 statefulset/tally .spec.updateStrategy.rollingUpdate.partition $ns
{{/hard}}
