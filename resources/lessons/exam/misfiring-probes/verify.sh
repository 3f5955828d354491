. /opt/orrery/lesson.sh
show_expected
ns='-n {{param.ns}}'
# template DEPLOYMENT CONDITIONS: the spec of its pods meets them.
template() { conforms "deployment/$1" "pod | $2" $ns; }
# repaired DEPLOYMENT FILTER EXPECTED: its pod is ready, and the filter is true of its readiness probe.
repaired() {
  rolled_out "deployment/$1" 1 $ns && template "$1" 'accept("readiness probe";
    .containers[0].readinessProbe | del(.failureThreshold, .successThreshold, .periodSeconds); '"$2; \"$3\")"
}
# The same command must fail for a file that does not exist.
tests_file() {
  local command
  repaired outbox '.exec.command | join(" ") | contains("connected")' 'a command that tests the file connected' || return
  eval "command=($(kubectl get deployment/outbox $ns -o json |
    jq -r '.spec.template.spec.containers[0].readinessProbe.exec.command | map(gsub("connected"; "absent")) | @sh'))"
  ! timeout 5 kubectl exec $ns "$(pods_of outbox $ns | head -1)" -- "${command[@]}" ||
    found 'The probe also passes without the file; expected it to fail then'
}
separates() {
  template drafts '.containers[0] | accept("readiness command"; .readinessProbe.exec.command | join(" ");
      test("^((/bin/)?sh -c )?(/bin/)?wget [^;|]*store[^;|]*([|][|] *exit 1)?$"); "the wget that tests store"),
    must(.livenessProbe; "has no liveness probe; expected one for port 8000"),
    (("livenessProbe", "startupProbe") as $name | .[$name] | values | accept($name; {tcpSocket, httpGet, exec} | map_values(values);
      .tcpSocket == {port: 8000} or (.exec.command // [] | join(" ")
        | test("^((/bin/)?sh -c )?(/bin/)?nc [^;|&]*(localhost|127[.]0[.]0[.]1) 8000( *[|][|] *exit 1)?$"));
      "only a TCP connection to its own port 8000"))'
}
untouched() {
  local at='.items[*].spec.template.spec.containers[*]'
  unchanged deployments "$at.image} {$at.command} {$at.args} {$at.ports} {$at.volumeMounts" $ns{{#hard}} &&
    unchanged configmap/archive .data $ns{{/hard}}
}
scanner() {
  repaired scanner '.exec.command | join(" ") | contains("/tmp/selftest")' 'a command that runs /tmp/selftest' &&
    template scanner 'accept(.containers[0].readinessProbe.timeoutSeconds; . >= {{param.seconds}}; "at least {{param.seconds}}")'
}
check 'inbox passes an HTTP readiness probe' repaired inbox '.httpGet != null' 'an HTTP probe'
check 'outbox passes a probe of its file' tests_file
check 'scanner passes its self-test' scanner
check 'drafts tests store for readiness, and its own port for liveness' separates
{{#hard}}
check 'archive passes an HTTP probe for its host' repaired archive \
  'any(.httpGet.httpHeaders[]; (.name | ascii_downcase) == "host")' 'an HTTP probe with the header Host'
{{/hard}}
guard 'Only probes have changed' untouched
