. /opt/orrery/lesson.sh
show_expected
ns='-n {{param.ns}}'
# template DEPLOYMENT CONDITIONS: the spec of its pods meets them.
template() { conforms "deployment/$1" "pod | $2" $ns; }
# inside DEPLOYMENT CONTAINER COMMAND...
inside() { kubectl exec $ns "$(pods_of "$1" $ns | head -1)" -c "$2" -- "${@:3}"; }
waits_for_file() {
  template checkout '.containers[0] | accept("readiness or startup probe"; [.readinessProbe, .startupProbe | values | {exec, httpGet, tcpSocket} | map_values(values)];
    any(.exec.command // [] | join(" ") | contains("{{param.marker}}") and (test("echo|touch|true") | not));
    "a command that only tests {{param.marker}}")' && rolled_out deployment/checkout 2 $ns
}
is_main() { rolled_out deployment/packer 1 $ns && yields 'Reading the process ID of packer.sh' 1 inside packer packer cat /tmp/packer.pid; }
check 'checkout is ready only once the file exists' waits_for_file
check 'Its stop signal comes after {{param.pause}} seconds' template checkout 'accept(.containers[0].lifecycle.preStop;
  .sleep.seconds == {{param.pause}} or (.exec.command | join(" ") | test("^((/bin/)?sh -c )?(/bin/)?sleep {{param.pause}}s?;?$"));
  "a sleep of {{param.pause}} seconds")'
check 'Its grace period covers the pause and the {{param.drain}} seconds' template checkout \
  '({{param.pause}} + {{param.drain}}) as $least | amount("terminationGracePeriodSeconds"; .terminationGracePeriodSeconds; $least; $least + 10)'
check 'packer.sh is the main process' is_main
{{#hard}}
registers() {
  template packer 'accept(.containers[0].lifecycle.postStart; .exec != null; "a command that runs register.sh")' &&
    saying 'register.sh has not run in the container; expected the hook to run it' inside packer packer test -s /tmp/registered
}
check 'A hook has run register.sh' registers
check 'A failure of packer puts its log in the status' template packer \
  'want(.containers[0].terminationMessagePolicy; "FallbackToLogsOnError")'
{{/hard}}
guard 'The scripts are unchanged' unchanged configmap/scripts .data $ns
