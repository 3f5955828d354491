goal: |-
  `<node>` has the taint `<key>=<value>:NoSchedule`. Let the pods of Deployment `<name>` tolerate that taint, but no taint with another key or value.
command: kubectl patch
level: 2
minutes: 2
topics: [cka/scheduling]
view: scheduler
setup: |-
  kubectl taint node <node> <key>=<value>:NoSchedule
  deployment <name>
changesNodes: true
check: conforms deployment/<name> 'must(tolerates("<key>"; "<value>"; "NoSchedule"); "does not tolerate the taint"), must(tolerates("<otherKey>"; "<value>"; "NoSchedule") | not; "also tolerates other keys"), must(tolerates("<key>"; "<otherValue>"; "NoSchedule") | not; "also tolerates other values")'
manifest: |-
  spec:
    template:
      spec:
        tolerations:
        - key: <key>
          operator: Equal
          value: <value>
          effect: NoSchedule
answer: kubectl patch deploy <name> --patch-file <manifest>
note: A toleration permits a node, but does not choose it. To choose a node, use a node selector or affinity.
alternative: sed '/operator/d; /effect/d' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
nearMiss: sed '/value:/d; s/Equal/Exists/' <manifest> > patch.yaml && kubectl patch deploy <name> --patch-file patch.yaml
