. /opt/orrery/lesson.sh
check 'The new kubelet started while controlplane was drained' \
  while_drained controlplane '^start controlplane kubelet v1.36.3'
check 'It reports v1.36.3' equals v1.36.3 node/controlplane .status.nodeInfo.kubeletVersion
check 'controlplane is Ready' ready node/controlplane
check 'controlplane is schedulable' equals '' node/controlplane .spec.unschedulable
check 'kubectl is v1.36.3' prints v1.36.3 kubectl version --client
