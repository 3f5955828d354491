. /opt/orrery/lesson.sh
# The first step's version. An attempt that began in Orrery 0.3 went to v1.36.3.
version=$(kubeadm version -o short)
check 'The new kubelet started while controlplane was drained' \
  while_drained controlplane "^start controlplane kubelet $version"
check "It reports $version" equals $version node/controlplane .status.nodeInfo.kubeletVersion
check 'controlplane is Ready' ready node/controlplane
check 'controlplane is schedulable' saying 'controlplane is cordoned' equals '' node/controlplane .spec.unschedulable
check "kubectl is $version" saying 'kubectl is \([scan("Client Version: (.*)")[0]] | words)' \
  prints $version kubectl version --client
