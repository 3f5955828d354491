. /opt/orrery/lesson.sh
show_expected
ns='-n {{param.ns}}'
# probe NAME CONDITIONS. In them, `own` is true of the container's port, by number or name.
probe() {
  conforms deployment/maps 'main | [8000, (.ports[]? | select(.containerPort == 8000) | .name // empty)] as $ports |
    def own: IN($ports[]); .'$1' | must(.; "has no '$1'; expected one"), within("its '$1'"; '"$2)" $ns
}
maps_is_ready() { probe readinessProbe 'accept(.httpGet; .; "an HTTP request")' && rolled_out deployment/maps 2 $ns; }
tiles_is_fixed() {
  rolled_out deployment/tiles 1 $ns && probes_server livenessProbe 120 deployment/tiles $ns || return 1
  local probe='.spec.template.spec.containers[0].livenessProbe.httpGet' address port url
  address=$(kubectl get pods -l app=tiles $ns -o 'jsonpath={.items[0].status.podIP}')
  port=$(field deployment/tiles $probe.port $ns)
  [[ $port =~ ^[0-9]+$ ]] ||
    port=$(field deployment/tiles ".spec.template.spec.containers[0].ports[?(@.name==\"$port\")].containerPort" $ns)
  url=$(field deployment/tiles "$probe.scheme}://$address:$port{$probe.path" $ns)
  [ -n "$port" ] || found 'The liveness probe makes no HTTP request to a port of the container; expected one' || return
  succeeds "The probe's request for $url" curl -fskS -m 1 "${url/#HTTP:/http:}"
}
check 'A startup probe on /alive allows {{param.budget}} to 120 seconds' probe startupProbe '
  want(.httpGet.path; "/alive"), accept(.httpGet.port; own; 8000),
  amount("seconds allowed"; (.initialDelaySeconds // 0) + .periodSeconds * .failureThreshold; {{param.budget}}; 120)'
check 'The liveness probe makes {{param.live.text}}, with the given timing' probe livenessProbe '
  accept("the test"; {httpGet, tcpSocket, exec} | map_values(values); {{param.live.test}}; "{{param.live.text}}"),
  want(.periodSeconds; {{param.period}}), want(.failureThreshold; 2), want(.initialDelaySeconds; null)'
check 'The readiness probe requests /ready, with the given thresholds' probe readinessProbe \
  'want(.httpGet.path; "/ready"), accept(.httpGet.port; own; 8000), want(.failureThreshold; 1), want(.successThreshold; 2)'
check 'Both replicas of maps pass a readiness probe' maps_is_ready
{{#hard}}
check 'The liveness probe of tiles succeeds' tiles_is_fixed
{{/hard}}
guard 'The command of maps is unchanged' unchanged deployment/maps '.spec.template.spec.containers[0].command' $ns
