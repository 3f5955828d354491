goal: The pods of Deployment `<name>` may be scheduled only on nodes whose label `<key>` is `<value>` or `<otherValue>`. Both kinds of node must be allowed.
command: kubectl patch
level: 3
minutes: 3
topics: [cka/scheduling]
view: scheduler
setup: |-
  kubectl label node <node> <key>=<value>
  deployment <name>
changesNodes: true
check: |-
  conforms deployment/<name> 'pod | def admits($labels): ($labels + {"kubernetes.io/os": "linux"}) as $all | ({matchLabels: .nodeSelector} | selects($all)) and (.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution | . == null or selects_node({name: "new", labels: $all})); must(admits({}) or admits({<key>: "grey"}) | not; "may still be scheduled on other nodes"), must(admits({<key>: "<value>"}) and admits({<key>: "<otherValue>"}); "cannot be scheduled on both kinds of node")'
manifest: |-
  spec:
    template:
      spec:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
              - matchExpressions:
                - key: <key>
                  operator: In
                  values: [<value>, <otherValue>]
answer: kubectl patch deploy <name> --patch-file <manifest>
note: One term of the list is enough, and all expressions of that term must hold. A node selector cannot say "or".
alternative: |-
  sed 's/, <otherValue>//; $a\            - matchExpressions: [{key: <key>, operator: In, values: [<otherValue>]}]' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
nearMiss: |-
  sed 's/, <otherValue>//; $a\              - {key: <key>, operator: In, values: [<otherValue>]}' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
