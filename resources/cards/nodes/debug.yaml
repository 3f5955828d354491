goal: Start a `busybox:1.37` debugging pod on `<node>`, with the node's files under `/host`.
command: kubectl debug
level: 3
topics: [cka/debug-nodes]
view: runtime
check: conforms pods 'must(any(.items[].spec; .nodeName == "<node>" and (.containers[0].image | same("busybox:1.37")) and mounted("/host").hostPath.path == "/"); "has no such pod on <node>")'
answer: kubectl debug node/<node> -it --image=busybox:1.37
keys: "exit\r"
note: It does not need SSH, but it needs a working kubelet. The pod stays until you delete it.
alternative: kubectl debug no/<node> --image busybox:1.37 -- sleep 60
nearMiss: |-
  kubectl run debug --image=busybox:1.37 --overrides='{"spec": {"nodeName": "<node>"}}' -- sleep 60
notSimulated: [pod hostIPC=true]
