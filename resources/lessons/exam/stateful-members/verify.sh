. /opt/orrery/lesson.sh
show_expected
ns='-n {{param.ns}}'
is_replaced() {
  rolled_out statefulset/tally 3 $ns && ready pod/tally-0 $ns && absent deployment/tally $ns &&
    conforms replicasets '.items[] | select(.spec.replicas > 0 and (.metadata.name | test("^tally-[a-z0-9]+$")) and .metadata.ownerReferences == null)
      | "still runs the ReplicaSet \(.metadata.name) of the former Deployment; expected it to be deleted"' $ns
}
have_identities() {
  local ordinal example={{param.identity.value}}
  for ordinal in 0 1 2; do
    yields "Reading MEMBER in tally-$ordinal" "${example%1}$ordinal" kubectl exec tally-$ordinal $ns -- printenv MEMBER || return
  done
}
has_writer() {
  conforms service/tally-writer 'accept(.spec.selector; has("statefulset.kubernetes.io/pod-name") or has("apps.kubernetes.io/pod-index");
    "the pod-name or pod-index label, which a replacement has too")' $ns &&
    same_text 'The list of pods behind tally-writer' tally-{{param.leader}} "$(endpoints_of tally-writer $ns | sed 's/^$/other/' | xargs)" &&
    prints '^tally-{{param.leader}}$' responds tally-writer 80 $ns
}
{{#hard}}
starts_together() {
  equals Parallel statefulset/tally .spec.podManagementPolicy $ns &&
    equals true service/{{param.peers}} .spec.publishNotReadyAddresses $ns
}
{{/hard}}
check 'A StatefulSet with 3 ready pods has replaced the Deployment' is_replaced
check 'The pods reach each other by name' yields 'A request from tally-0 to tally-1.{{param.peers}}:8000' tally-1 \
  kubectl exec tally-0 $ns -- wget -qO- -T 2 http://tally-1.{{param.peers}}:8000
check 'Each pod has its identity in MEMBER' have_identities
check 'tally-writer leads to tally-{{param.leader}} alone' has_writer
{{#hard}}
check 'The pods start together, and have names before they are ready' starts_together
check 'An update reaches tally-2 only' equals 2 statefulset/tally .spec.updateStrategy.rollingUpdate.partition $ns
{{/hard}}
