. /opt/orrery/lesson.sh
ns={{param.ns}}
# template OBJECT FILTER: the filter is true of the pod spec, which tolerates no taint without naming it.
template() { satisfies "$1" ".spec.template.spec | all(.tolerations[]?; .key) and ($2)" -n $ns; }
nodes_of() { field pods '.items[?(@.status.phase=="Running")].spec.nodeName' -l "app=$1" -n $ns; }
spreads() {
  template deployment/api 'any(.topologySpreadConstraints[]; .topologyKey == "topology.kubernetes.io/zone"
    and .maxSkew == 1 and .whenUnsatisfiable == "DoNotSchedule" and (.labelSelector | tostring | contains("\"api\"")))'
}
in_both_zones() { rolled_out deployment/api 4 -n $ns && prints node01 nodes_of api && prints node02 nodes_of api; }
has_priority() {
  equals '5000 {{param.priority.policy}}' priorityclass/interactive '.value} {.preemptionPolicy' &&
    not equals true priorityclass/interactive .globalDefault &&
    equals interactive deployment/api .spec.template.spec.priorityClassName -n $ns
}
follows_database() {
  template deployment/cache 'any(.affinity.{{param.cache.kind}}.requiredDuringSchedulingIgnoredDuringExecution[];
    .topologyKey == "kubernetes.io/hostname" and (.labelSelector | tostring | contains("database")))' &&
    rolled_out deployment/cache 1 -n $ns && prints {{param.cache.node}} nodes_of cache
}
runs_everywhere() { template daemonset/agent true && equals 3 daemonset/agent .status.numberReady -n $ns; }
static_pod_runs() {
  ready pod/beacon-{{param.static}} -n $ns && satisfies pod/beacon-{{param.static}} '
    .metadata.annotations."kubernetes.io/config.source" == "file"
    and (.spec.containers[0].image | test("nginx"))' -n $ns
}
same_nodes() {
  unchanged nodes '.items[*].metadata.labels' && prints capacity field node/node02 .spec.taints &&
    prints control-plane field node/controlplane .spec.taints
}
check 'api has a strict spread constraint over zones' spreads
check 'Its 4 replicas run in both zones' in_both_zones
check 'It has the PriorityClass' has_priority
check 'cache runs {{param.cache.text}} database, by a required rule' follows_database
{{#hard}}
check 'agent runs on all nodes, with named tolerations' runs_everywhere
check 'The static pod beacon runs on {{param.static}}' static_pod_runs
{{/hard}}
guard "The nodes' labels and taints are unchanged" same_nodes
