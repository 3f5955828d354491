. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
answers() { prints "^$1-" timeout 3 kubectl exec client $ns -- wget -q -T 1 -O - "http://$1"; }
routes() {
  # A command must be one wget, so that it cannot hide a failure.
  saying 'Its readiness probe does not request /ready' satisfies deployment/routes '.spec.template.spec.containers[0].readinessProbe
    | .httpGet.path == "/ready" or (.exec.command // [] | join(" ")
      | test("^((/bin/)?sh -c )?wget [^;|&]*(localhost|127[.]0[.]0[.]1):8080/ready( [^;|&]*)?$"))' $ns &&
    rolled_out deployment/routes 1 $ns && answers routes
}
ready_only() {
  satisfies service/tickets '.spec | .publishNotReadyAddresses != true and .selector == {app: "tickets"}' $ns &&
    answers tickets
}
# A node reaches its own node port whatever the policy, so each asks the other.
every_node() {
  prints ^alerts- ssh node01 curl -s -m 1 http://controlplane:{{param.port}} && prints ^alerts- curl -s -m 1 http://node01:{{param.port}}
}
{{#hard}}
spread() { equals None service/times .spec.sessionAffinity $ns && [ "$(endpoints_of times $ns | wc -l)" = 2 ] && answers times; }
{{/hard}}
untouched() {
  local object
  for object in Deployment/{routes,maps,alerts{{#hard}},times{{/hard}}} StatefulSet/tickets; do
    unchanged $object '.spec.replicas} {.spec.template.spec.nodeSelector' $ns || return
  done
  unchanged statefulset/tickets .spec.template $ns && equals controlplane pod/client .spec.nodeName $ns
}
check 'routes answers, and still checks /ready' routes
check 'tickets uses ready pods only' ready_only
check 'maps answers a pod on another node' answers maps
check 'alerts answers on the node port of every node' every_node
{{#hard}}
check 'times spreads the requests of one client' spread
{{/hard}}
guard 'The workloads have their nodes and replica counts, and tickets its template' untouched
