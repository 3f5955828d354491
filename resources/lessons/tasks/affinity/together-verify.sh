. /opt/orrery/lesson.sh
follows() {
  local selector
  selector=$(saying 'web has no required pod affinity by host name' \
    selector_of deployment/web '.spec.template.spec.affinity.podAffinity
    .requiredDuringSchedulingIgnoredDuringExecution
      | map(select(.topologyKey == "kubernetes.io/hostname"))[0].labelSelector') &&
    saying 'The rule does not select exactly the pods of cache' \
      equals "$(field pods '.items[*].metadata.name' -l app=cache)" pods '.items[*].metadata.name' -l "$selector"
}
check 'web requires a pod of cache on its node' follows
check 'Each of its pods has one' saying 'A pod of web has no node, or one without a pod of cache' \
  satisfies pods '[.items[] | {app: .metadata.labels.app, node: .spec.nodeName}]
  | map(select(.app == "web").node) - map(select(.app == "cache").node) == []'
check 'It has 4 ready, up-to-date replicas' rolled_out deployment/web 4
guard 'cache still has 2 replicas' rolled_out deployment/cache 2
