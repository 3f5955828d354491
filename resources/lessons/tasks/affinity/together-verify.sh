. /opt/orrery/placement.sh
follows() {
  local selector
  selector=$(selector_of deployment/web '.spec.template.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution
    | map(select(.topologyKey == "kubernetes.io/hostname"))[0].labelSelector') || why_no_term web podAffinity || return
  selects_cache "$selector"
}
check 'web requires a pod of cache on its node' follows
check 'Each of its pods has one' conforms pods '[.items[] | {app: .metadata.labels.app, node: .spec.nodeName}]
  | map(select(.app == "web").node) - map(select(.app == "cache").node)
  | must(. == []; if .[0] then "has a pod of web on \(.[0]), where no pod of cache runs" else "has a pod of web without a node" end)'
check 'It has 4 ready, up-to-date replicas' rolled_out deployment/web 4
guard 'cache still has 2 replicas' rolled_out deployment/cache 2
