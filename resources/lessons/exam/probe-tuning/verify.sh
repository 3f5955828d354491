. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# probe NAME FILTER. In the filter, `own` is true of the container's port, by number or name.
probe() {
  satisfies deployment/maps '.spec.template.spec.containers[0] |
    [8000, (.ports[]? | select(.containerPort == 8000) | .name // empty)] as $ports | def own: IN($ports[]);
    .'"$1 | . != null and ($2)" $ns
}
maps_is_ready() { probe readinessProbe '.httpGet != null' && rolled_out deployment/maps 2 $ns; }
tiles_is_fixed() {
  rolled_out deployment/tiles 1 $ns && probes_server livenessProbe 120 deployment/tiles $ns || return 1
  local probe='.spec.template.spec.containers[0].livenessProbe.httpGet' address port url
  address=$(kubectl get pods -l app=tiles $ns -o 'jsonpath={.items[0].status.podIP}')
  port=$(field deployment/tiles $probe.port $ns)
  [[ $port =~ ^[0-9]+$ ]] ||
    port=$(field deployment/tiles ".spec.template.spec.containers[0].ports[?(@.name==\"$port\")].containerPort" $ns)
  url=$(field deployment/tiles "$probe.scheme}://$address:$port{$probe.path" $ns)
  [ -n "$port" ] && curl -fsk -m 1 "${url/#HTTP:/http:}"
}
check 'A startup probe on /alive allows {{param.budget}} to 120 seconds' probe startupProbe \
  '.httpGet.path == "/alive" and (.httpGet.port | own) and
    ((.initialDelaySeconds // 0) + .periodSeconds * .failureThreshold | . >= {{param.budget}} and . <= 120)'
check 'The liveness probe makes {{param.live.text}}, with the given timing' probe livenessProbe \
  '({{param.live.test}}) and .periodSeconds == {{param.period}} and .failureThreshold == 2 and
  .initialDelaySeconds == null'
check 'The readiness probe requests /ready, with the given thresholds' probe readinessProbe \
  '.httpGet.path == "/ready" and (.httpGet.port | own) and .failureThreshold == 1 and .successThreshold == 2'
check 'Both replicas of maps pass a readiness probe' maps_is_ready
{{#hard}}
check 'The liveness probe of tiles succeeds' tiles_is_fixed
{{/hard}}
guard 'The command of maps is unchanged' unchanged deployment/maps '.spec.template.spec.containers[0].command' $ns
