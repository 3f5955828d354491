goal: List the containers of this node, including containers that have exited.
command: crictl ps
level: 2
topics: [cka/debug-components, ckad/debugging]
view: runtime?on=controlplane
setup: |
  kubectl run <name>-<secret> --image=busybox:1.37 --restart=Never --overrides='{"spec": {"nodeName": "controlplane"}}' -- false
  await sh -c 'crictl ps -a | grep Exited.*<secret>'
output:
  has:
    this node's running containers: crictl ps -a -o json --name etcd | jq -r '.containers[0] | "\(.id[:13])*|\(.metadata.name)"'
    the container that has exited: crictl ps -a -o json --name <secret> | jq -r '.containers[0] | "\(.id[:13])*|\(.metadata.name)"'
answer: crictl ps -a
note: A control-plane component that keeps crashing often shows only with `-a`.
alternative: sudo crictl ps --all
nearMiss: crictl ps
