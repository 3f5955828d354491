. /opt/orrery/lesson.sh
check 'Flannel is running' saying 'No pod of Flannel is ready' \
  prints '^[1-9]' field daemonset/kube-flannel-ds .status.numberReady -n kube-flannel
check 'controlplane is Ready' ready node/controlplane
check 'CoreDNS has 2 ready replicas' rolled_out deployment/coredns 2 -n kube-system
