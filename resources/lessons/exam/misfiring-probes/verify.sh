. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# template DEPLOYMENT FILTER: the filter is true of the spec of its pods.
template() { satisfies "deployment/$1" ".spec.template.spec | $2" $ns; }
# repaired DEPLOYMENT FILTER: its pod is ready, and the filter is true of its readiness probe.
repaired() {
  rolled_out "deployment/$1" 1 $ns &&
    saying 'Its readiness probe is \(.spec.template.spec.containers[0].readinessProbe // "missing")' \
      template "$1" ".containers[0].readinessProbe | $2"
}
# The same command must fail for a file that does not exist.
tests_file() {
  local command
  repaired outbox '.exec.command | join(" ") | contains("connected")' || return
  eval "command=($(kubectl get deployment/outbox $ns -o json |
    jq -r '.spec.template.spec.containers[0].readinessProbe.exec.command | map(gsub("connected"; "absent")) | @sh'))"
  ! timeout 5 kubectl exec $ns "$(pods_of outbox $ns | head -1)" -- "${command[@]}" || found 'The probe also passes without the file'
}
separates() {
  saying 'Its readiness probe does not run the test of store' template drafts '.containers[0].readinessProbe.exec.command
    | join(" ") | test("^((/bin/)?sh -c )?(/bin/)?wget [^;|]*store[^;|]*([|][|] *exit 1)?$")' &&
    saying 'What restarts it is not only a TCP connection to its own port 8000' template drafts '.containers[0]
      | .livenessProbe != null and all(.livenessProbe, (.startupProbe // empty); .tcpSocket == {port: 8000} or
        (.exec.command // [] | join(" ") | test("^((/bin/)?sh -c )?(/bin/)?nc [^;|&]*(localhost|127[.]0[.]0[.]1) 8000( *[|][|] *exit 1)?$")))'
}
untouched() {
  local at='.items[*].spec.template.spec.containers[*]'
  saying 'An image, command, port or mount has changed' \
    unchanged deployments "$at.image} {$at.command} {$at.args} {$at.ports} {$at.volumeMounts" $ns{{#hard}} &&
    unchanged configmap/archive .data $ns{{/hard}}
}
check 'inbox passes an HTTP readiness probe' repaired inbox '.httpGet != null'
check 'outbox passes a probe of its file' tests_file
check 'scanner passes its self-test' repaired scanner \
  '.timeoutSeconds >= {{param.seconds}} and (.exec.command | join(" ") | contains("/tmp/selftest"))'
check 'drafts tests store for readiness, and its own port for liveness' separates
{{#hard}}
check 'archive passes an HTTP probe for its host' repaired archive \
  'any(.httpGet.httpHeaders[]; (.name | ascii_downcase) == "host")'
{{/hard}}
guard 'Only probes have changed' untouched
