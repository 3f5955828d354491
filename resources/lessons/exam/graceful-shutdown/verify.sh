. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# template DEPLOYMENT FILTER: the filter is true of the spec of its pods.
template() { satisfies "deployment/$1" ".spec.template.spec | $2" $ns; }
# inside DEPLOYMENT CONTAINER COMMAND...
inside() { kubectl exec $ns "$(pods_of "$1" $ns | head -1)" -c "$2" -- "${@:3}"; }
waits_for_file() {
  template checkout '.containers[0] | any(.readinessProbe, .startupProbe;
    .exec.command // [] | join(" ") | contains("{{param.marker}}") and (test("echo|touch|true") | not))' &&
    rolled_out deployment/checkout 2 $ns
}
is_main() { rolled_out deployment/packer 1 $ns && inside packer packer grep -x 1 /tmp/packer.pid; }
check 'checkout is ready only once the file exists' waits_for_file
check 'Its stop signal comes after {{param.pause}} seconds' template checkout '.containers[0].lifecycle.preStop |
  .sleep.seconds == {{param.pause}} or
  (.exec.command | join(" ") | test("^((/bin/)?sh -c )?(/bin/)?sleep {{param.pause}}s?;?$"))'
check 'Its grace period covers the pause and the {{param.drain}} seconds' template checkout \
  '.terminationGracePeriodSeconds - {{param.pause}} - {{param.drain}} | . >= 0 and . <= 10'
check 'packer.sh is the main process' is_main
{{#hard}}
registers() {
  template packer '.containers[0].lifecycle.postStart.exec != null' && inside packer packer test -s /tmp/registered
}
check 'A hook has run register.sh' registers
check 'A failure of packer puts its log in the status' template packer \
  '.containers[0].terminationMessagePolicy == "FallbackToLogsOnError"'
{{/hard}}
guard 'The scripts are unchanged' unchanged configmap/scripts .data $ns
