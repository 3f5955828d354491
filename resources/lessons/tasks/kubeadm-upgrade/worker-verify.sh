. /opt/orrery/lesson.sh
started='^start node01 kubelet v1.36.3'
check 'kubeadm on node01 is v1.36.3' prints v1.36.3 ssh node01 kubeadm version -o short
check 'It upgraded the configuration, and the kubelet started after that' \
  happened '^run node01 apt (upgrade|install .*kubeadm)' '^run node01 kubeadm upgrade node' "$started"
check 'The new kubelet started while node01 was drained' while_drained node01 "$started"
check 'It reports v1.36.3' equals v1.36.3 node/node01 .status.nodeInfo.kubeletVersion
check 'node01 is Ready' ready node/node01
check 'node01 is schedulable' equals '' node/node01 .spec.unschedulable
