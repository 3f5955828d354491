goal: Show only the log of the container `<third>` in pod `<name>`.
command: kubectl logs
level: 1
topics: [cka/logs, ckad/logs, ckad/multi-container]
view: map
setup: two_containers <name> <other> 'echo serving <secret>' <third> 'echo shipping <otherSecret>'
output:
  has:
    the log of the container <third>: lines 'shipping <otherSecret>'
  lacks:
    the log of the other container: lines <secret>
answer: kubectl logs <name> -c <third>
note: Without `-c`, kubectl takes the pod's default container, which is usually the first container.
alternative: kubectl logs <name> <third>
nearMiss: kubectl logs <name>
