goal: Taint `<node>` with `<key>=<value>`, so that new pods without a toleration are refused and running pods stay.
command: kubectl taint
level: 1
topics: [cka/scheduling]
view: map
check: conforms node/<node> 'want("the taints"; [.spec.taints[]? | "\(.key)=\(.value):\(.effect)"]; ["<key>=<value>:NoSchedule"])'
answer: kubectl taint node <node> <key>=<value>:NoSchedule
note: |-
  `NoExecute` would also evict running pods, and `PreferNoSchedule` only lowers the node's score.
alternative: |-
  kubectl patch node <node> -p '{"spec": {"taints": [{"key": "<key>", "value": "<value>", "effect": "NoSchedule"}]}}'
nearMiss: kubectl taint node <node> <key>=<value>:PreferNoSchedule
