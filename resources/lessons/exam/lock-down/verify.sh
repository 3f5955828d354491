. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
inside() { kubectl exec deployment/receipts $ns -- "$@"; }
working() { rolled_out deployment/receipts 2 $ns && serves 'receipts ready' receipts 80 receipts $ns; }
# A dry run of the label warns about each existing pod that breaks the standard. The version makes it a change.
restricted() {
  local output
  working && output=$(kubectl label namespace {{param.ns}} --dry-run=server --overwrite \
    pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/enforce-version=v1.30 2>&1) &&
    [[ $output != *Warning* ]]
}
identity() {
  working && prints '^{{param.user}}$' inside id -u && prints '^{{param.group}}$' inside stat -c %g /spool/index.html
}
container() { working && satisfies deployment/receipts ".spec.template.spec.containers[0].securityContext | $1" $ns; }
tokenless() {
  working && satisfies pods 'all(.items[].spec; .serviceAccountName == "receipts" and
    (.volumes | tostring | contains("serviceAccountToken") | not))' -l app=receipts $ns
}
check 'The namespace has the modes enforce and {{param.mode.label}} at the level restricted' \
  satisfies namespace/{{param.ns}} \
  '[.metadata.labels["pod-security.kubernetes.io/" + ("enforce", "{{param.mode.label}}")]] | all(. == "restricted")'
check 'Both replicas meet the standard and respond' restricted
check 'They run as user {{param.user}}, and their files belong to group {{param.group}}' identity
{{#hard}}
check 'Their root file system is read-only' container .readOnlyRootFilesystem
check 'They are given the required capabilities, and no others' container \
  '(.privileged | not) and any(.capabilities.drop[]?; . == "ALL") and
  (.capabilities.add // []) == {{param.extra.added}}'
{{/hard}}
check 'They run as the ServiceAccount receipts, without a token' tokenless
guard 'The command is unchanged' unchanged deployment/receipts '.spec.template.spec.containers[0].command' $ns
