. /opt/orrery/lesson.sh
enabled() { prints '^enabled$' ssh node01 systemctl is-enabled "$1"; }
start_at_boot() { enabled containerd && enabled kubelet && kubelet_files_exist node01; }
accepts_pods() {
  equals '' node/node01 .spec.unschedulable && not prints 'No(Schedule|Execute)' field node/node01 .spec.taints
}
check 'The node is Ready' ready node/node01
check 'The node accepts new pods' saying 'The scheduler would keep new pods off the node' accepts_pods
check 'The node would come back after a reboot' saying 'The node could not run pods after a reboot' start_at_boot
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
