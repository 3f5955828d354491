. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
finished() {
  equals nginx:1.28 deployment/checkout '.spec.template.spec.containers[0].image' $ns && rolled_out deployment/checkout 4 $ns
}
# Another port or path is right too if nginx now serves it, which ready pods prove.
probed() {
  local container='.spec.template.spec.containers[0]'
  saying 'The container has no HTTP readiness probe' satisfies deployment/checkout "$container.readinessProbe.httpGet" $ns || return
  finished || saying "It asks for \\($container.readinessProbe.httpGet | .path + \" on port \" + (.port | tostring))" \
    satisfies deployment/checkout "$container"' | [80, (.ports[]? | select(.containerPort == 80).name)] as $ports
    | .readinessProbe.httpGet | (.port | IN($ports[])) and (.path | IN("/", "/index.html", "/50x.html"))' $ns
}
{{#hard}}
discarded() {
  satisfies deployment/basket '.spec | .paused != true and .template.spec.containers[0].image == "nginx:1.26"' $ns &&
    rolled_out deployment/basket 1 $ns && [ "$(pods_of basket $ns)" = "$(cat /opt/orrery/basket)" ]
}
{{/hard}}
kept() { unchanged quota/pods .spec $ns && unchanged deployment/checkout '.metadata.uid} {.spec.replicas' $ns; }
check 'Updates add no pod, and take down {{param.down}} at a time' satisfies deployment/checkout '
  def pods: if type == "string" then (rtrimstr("%") | tonumber) * 4 / 100 else . end;
  .spec.strategy.rollingUpdate | (.maxSurge | pods) == 0 and (.maxUnavailable | pods | floor) == {{param.down}}' $ns
check 'The progress deadline is 90 seconds' equals 90 deployment/checkout .spec.progressDeadlineSeconds $ns
check 'The readiness probe asks for a page that nginx serves' probed
check 'All 4 replicas run nginx:1.28 and are ready' finished
{{#hard}}
check 'basket is resumed without the change, and has the same pod' discarded
{{/hard}}
guard 'The quota and the replica count are unchanged, and checkout was not recreated' kept
