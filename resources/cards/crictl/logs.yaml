goal: kubectl has no kubeconfig. Show the log of the container `<name>` on this node.
command: crictl logs
level: 2
topics: [cka/logs, cka/debug-components]
view: runtime?on=controlplane
setup: |
  pod_on controlplane <name> 'echo session $(echo <secret> | md5sum | cut -c1-8)'
  settle
  rm .kube/config
output:
  has:
    the log of the container <name>: kubectl logs <name>
answer: crictl logs $(crictl ps -q --name '^<name>$')
note: It takes a container's ID, or the first characters of the ID. The files are in `/var/log/pods`.
alternative: cat /var/log/pods/<namespace>_<name>_*/<name>/0.log
nearMiss: crictl logs <name>
