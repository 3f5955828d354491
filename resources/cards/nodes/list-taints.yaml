goal: Print a line for each node, with its name and the keys of its taints.
command: kubectl get
level: 3
topics: [cka/scheduling, cka/debug-nodes]
view: api-server
setup: kubectl taint node <node> <secret>=true:PreferNoSchedule
changesNodes: true
output:
  has:
    the lines with a node and its taints' keys: lines '<node> <secret>' 'controlplane node-role.kubernetes.io/control-plane' <otherNode>
  lacks:
    several nodes on one line: lines 'node01 node02'
  perLine: true
answer: kubectl get nodes -o custom-columns='NODE:.metadata.name,TAINTS:.spec.taints[*].key'
note: For a quick look, `kubectl describe nodes | grep Taints` shows the first taint of each node.
alternative: kubectl get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.spec.taints}{"\n"}{end}'
nearMiss: kubectl get nodes --show-labels
