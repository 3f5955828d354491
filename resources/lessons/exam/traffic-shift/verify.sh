. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
endpoints=$(kubectl get endpointslices $ns -l kubernetes.io/service-name=search \
  -o 'jsonpath={range .items[*].endpoints[?(@.conditions.ready==true)]}{.targetRef.name}{"\n"}{end}')
count() { grep -Ec "^$1-[a-z0-9]+-[a-z0-9]+\$" <<< "$endpoints"; }
is_copy() {
  satisfies deployment/search-canary '.status.readyReplicas > 0 and (.spec.template |
    .metadata.labels.track == "canary" and (.spec.containers[0].image | endswith("nginx:1.27")) and
    .spec.containers[0].readinessProbe != null and .spec.volumes[0].configMap.name == "search-page")' $ns
}
both_tracks() {
  local stable=$(count search) canary=$(count search-canary)
  ((stable > 0 && canary > 0 && stable + canary == $(wc -l <<< "$endpoints"))) && prints search responds search 80 $ns
}
is_split() {
  rolled_out deployment/search {{param.split.stable}} $ns &&
    rolled_out deployment/search-canary {{param.split.canary}} $ns
}
green_is_ready() {
  rolled_out deployment/cart-green 2 $ns && probes_server readinessProbe 300 deployment/cart-green $ns
}
check 'search-canary runs a copy of search with nginx:1.27' is_copy
check 'Service search reaches both tracks, and no other pods' both_tracks
check 'The canary has {{param.split.percent}}% of {{param.split.total}} pods' is_split
{{#hard}}
check 'cart-green has 2 ready replicas and a readiness probe' green_is_ready
{{/hard}}
check 'Service cart serves only the green version' serves '^green' cart 80 cart-green $ns
guard 'The blue pods and search-admin still run' eval \
  'rolled_out deployment/cart-blue 2 $ns && rolled_out deployment/search-admin 1 $ns'
guard 'The stable track still runs nginx:1.26' \
  equals nginx:1.26 deployment/search '.spec.template.spec.containers[0].image' $ns
