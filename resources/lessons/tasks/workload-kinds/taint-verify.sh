. /opt/orrery/workloads.sh
taint=node-role.kubernetes.io/control-plane
check 'agent tolerates the taint of controlplane' agent 'pod.tolerations
  | must(length > 0; "has no tolerations in its pod template yet"),
    must(any(.[]; IN(.key; null, "'$taint'") and IN(.effect; null, "NoSchedule") and .value == null);
      last | "tolerates the key \(.key // "*")\(if .value then "=" + .value else "" end) with the effect \(.effect // "*"), which is not that taint")'
check 'Each of the 3 nodes has one ready pod of it' agent_runs_on controlplane node01 node02
guard 'It runs sleep infinity in busybox' agent_sleeps
guard 'No rule would keep it off a new node' agent_follows_nodes
guard 'controlplane keeps its taint' saying "It has lost the taint. Put it back with \`kubectl taint node controlplane $taint:NoSchedule\`" \
  prints control-plane field node/controlplane '.spec.taints[*].key'
