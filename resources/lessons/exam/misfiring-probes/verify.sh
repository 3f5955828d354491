. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# template DEPLOYMENT FILTER: the filter is true of the spec of its pods.
template() { satisfies "deployment/$1" ".spec.template.spec | $2" $ns; }
# repaired DEPLOYMENT FILTER: its pod is ready, and the filter is true of its readiness probe.
repaired() { rolled_out "deployment/$1" 1 $ns && template "$1" ".containers[0].readinessProbe | $2"; }
check 'inbox passes an HTTP readiness probe' repaired inbox '.httpGet != null'
check 'outbox passes a probe of its file' repaired outbox \
  '.exec.command | join(" ") | contains("/tmp/connected") and (test("echo|touch|true") | not)'
check 'scanner passes its self-test' repaired scanner \
  '.timeoutSeconds >= {{param.seconds}} and (.exec.command | join(" ") | contains("/tmp/selftest"))'
check 'drafts tests store for readiness, and its own port for liveness' template drafts '.containers[0] |
  (.readinessProbe.exec.command | join(" ") | test("wget .*store")) and .livenessProbe.tcpSocket == {port: 8000}'
{{#hard}}
check 'archive passes an HTTP probe for its host' repaired archive \
  'any(.httpGet.httpHeaders[]; (.name | ascii_downcase) == "host")'
{{/hard}}
guard 'The commands and images are unchanged' unchanged deployments \
  '.items[*].spec.template.spec.containers[*].command} {.items[*].spec.template.spec.containers[*].image' $ns
