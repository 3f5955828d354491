goal: List the nodes, each with the version of its container runtime.
command: kubectl get
level: 1
topics: [cka/interfaces, cka/lifecycle]
view: api-server
output:
  has:
    the names of the nodes: names nodes
    the versions of the nodes' runtimes: kubectl get nodes --no-headers -o custom-columns=:.metadata.name,:.status.nodeInfo.containerRuntimeVersion | sed 's|[a-z]*://||'
answer: kubectl get nodes -o wide
note: The column `VERSION` shows the version of the kubelet, not of the API server.
alternative: kubectl get nodes -o custom-columns=NAME:.metadata.name,RUNTIME:.status.nodeInfo.containerRuntimeVersion
nearMiss: kubectl get nodes
