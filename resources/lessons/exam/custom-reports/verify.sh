. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
crd={{param.api.plural}}.{{param.api.group}}
account=system:serviceaccount:{{param.ns}}:report-runner
is_narrow() {
  local verb
  field serviceaccount/report-runner .metadata.name $ns || return 1
  for verb in get list {{param.verb}}; do kubectl auth can-i $verb $crd --as=$account $ns || return 1; done
  only_rights "(get|list|{{param.verb}}) $crd" $account {{param.ns}} && only_rights '' $account sales
}
runner_works() {
  rolled_out deployment/runner 1 $ns &&
    equals report-runner deployment/runner .spec.template.spec.serviceAccountName $ns &&
    prints '^daily ' kubectl exec deployment/runner $ns -- kubectl get $crd
}
check 'crd.txt names the definition' test "$(sed 's|.*/||' answers/crd.txt 2>/dev/null | xargs)" = $crd
check 'weekly has the format and the number of days' satisfies $crd/weekly \
  '.spec.output == {format: "{{param.format}}", {{param.api.field}}: {{param.days}}} and (.spec.suspended | not)' $ns
check 'weekly has both recipients' satisfies $crd/weekly \
  '[.spec.recipients[]?.email] | sort == ["cfo@example.com", "ops@example.com"]' $ns
check 'Only the objects of the owner legacy are suspended' satisfies $crd \
  '[.items[] | select(.metadata.name != "weekly") | "\(.metadata.name) \(.spec.suspended)"] | sort ==
    ["daily false", "leads true", "legacy-deals false", "quarterly true"]' -A
{{#hard}}
check 'report-runner has exactly the three rights, in one namespace' is_narrow
check 'runner lists the objects as report-runner' runner_works
{{/hard}}
guard 'The definition is unchanged' unchanged crd/$crd .metadata.generation
{{#hard}}
guard 'The default ServiceAccount has no rights' only_rights '' system:serviceaccount:{{param.ns}}:default {{param.ns}}
{{/hard}}
