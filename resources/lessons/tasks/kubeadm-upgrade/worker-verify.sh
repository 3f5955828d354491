. /opt/orrery/lesson.sh
# The first step's version. An attempt that began in Orrery 0.3 went to v1.36.3.
version=$(kubeadm version -o short)
started="^start node01 kubelet $version"
check "kubeadm on node01 is $version" saying 'It is \(words)' prints $version ssh node01 kubeadm version -o short
check 'It upgraded the configuration, and the kubelet started after that' \
  happened '^run node01 apt (upgrade|install .*kubeadm)' '^run node01 kubeadm upgrade node' "$started"
check 'The new kubelet started while node01 was drained' while_drained node01 "$started"
check "It reports $version" equals $version node/node01 .status.nodeInfo.kubeletVersion
check 'node01 is Ready' ready node/node01
check 'node01 is schedulable' saying 'node01 is cordoned' equals '' node/node01 .spec.unschedulable
