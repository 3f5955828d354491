goal: Delete the pods in the phase Failed, and no others.
command: kubectl delete
level: 2
topics: [cka/debug-nodes]
view: api-server
setup: |-
  pod <name>
  kubectl run <other> --image=busybox:1.37 --restart=Never -- false
  kubectl wait pod/<other> --for=jsonpath={.status.phase}=Failed --timeout=60s
check: |-
  gone pod/<other>
  kept pod/<name>
answer: kubectl delete pods --field-selector status.phase=Failed
note: Pods that a kubelet has evicted stay in this phase.
alternative: kubectl delete pod <other>
nearMiss: kubectl delete pods --all
