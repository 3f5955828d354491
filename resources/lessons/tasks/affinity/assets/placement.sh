. /opt/orrery/lesson.sh
# The disks of the new nodes that could take a pod. Such a node has the usual labels too.
admitted() {
  kubectl get deployment cache -o json | jq -r '.spec.template.spec | . as $pod
    | def holds($node): $node[.key] as $value | any(.values[]?; . == $value) as $listed
      | {In: $listed, NotIn: ($listed | not), Exists: ($value != null), DoesNotExist: ($value == null)}[.operator];
    (.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms // [{}]) as $terms
    | [["hdd", "nvme", "ssd", "none", ($terms[].matchExpressions[]? | select(.key == "disk").values[]?)] | unique[] | . as $disk
      | ({"kubernetes.io/os": "linux", "kubernetes.io/hostname": "new"} + if . == "none" then {} else {disk: .} end) as $node
      | select(($pod.nodeSelector // {} | to_entries | all($node[.key] == .value))
        and any($terms[]; all(.matchExpressions[]?; holds($node))))] | join(" ")'
}
has_disk_rule() {
  local disks=$(admitted)
  [ "$disks" != 'nvme ssd' ] || return 0
  conforms deployment/cache 'pod | must(.nodeSelector or .affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution;
      if .affinity.nodeAffinity then "only prefers some nodes. The key must start with required"
      else "has no nodeAffinity. Add it to cache.yaml, and apply the file" end),
    (.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[]?.matchExpressions[]?
      | must(.key == "disk"; "has a rule for the label \(.key). The label of the nodes is disk"))' || return
  disks=${disks// /, }
  found "Deployment cache accepts these values of disk: ${disks:-nothing}. It must accept exactly ssd and nvme"
}

# why_no_term DEPLOYMENT FIELD: says what is wrong with its required podAffinity or podAntiAffinity, and always fails.
why_no_term() {
  conforms "deployment/$1" 'pod.affinity.'"$2"' | must(.; "has no '"$2"' yet. Add it to '"$1"'.yaml, and apply the file"),
    (.requiredDuringSchedulingIgnoredDuringExecution | must(.; "only has a preferred '"$2"'. The key must start with required"), (.[]?
      | must(.topologyKey == "kubernetes.io/hostname"; "has the topologyKey \(.topologyKey). For one node, use kubernetes.io/hostname"),
        must(.labelSelector; "has a rule without a labelSelector. Only the first field of the rule has a dash"))),
    "has a rule that does not apply to every release of cache in the namespace default"'
}
selects_cache() {
  saying "The rule selects the pods with $1. The pods of cache have app=cache" \
    equals "$(field pods '.items[*].metadata.name' -l app=cache)" pods '.items[*].metadata.name' -l "$1"
}
keeps_apart() {
  local selector
  selector=$(selector_of deployment/cache '.spec.template.spec.affinity.podAntiAffinity
    .requiredDuringSchedulingIgnoredDuringExecution
      | map(select((.topologyKey | IN("kubernetes.io/hostname", "disk")) and (.matchLabelKeys // []) - ["app"] == []
        and (.namespaceSelector or any((.namespaces // ["default"])[]; . == "default"))))[0]
      | select(.labelSelector) | .labelSelector * if .matchLabelKeys then {matchLabels: {app: "cache"}} else {} end') ||
    why_no_term cache podAntiAffinity || return
  selects_cache "$selector"
}
pods_on() { saying 'The pods of cache are on \(split(" ") | unique | words)' prints "$1" field pods '.items[*].spec.nodeName' -l app=cache; }
