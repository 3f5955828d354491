. /opt/orrery/packages.sh
upgraded() {
  happened '^run node01 kubeadm upgrade node' "^start node01 kubelet $version" && restarted node01 && return
  if ! happened '^api .* nodes node01 .*spec\.unschedulable=true' && ! installed node01 kubelet "$version"; then
    found 'Node `node01` has its old kubelet, and is not drained yet. Start with `kubectl drain` on `controlplane`'
    return
  fi
  restarted node01 && found 'The kubelet of `node01` has not started since `kubeadm upgrade node`. Restart it once more'
}
check "The kubelet $version started on the drained node" upgraded
check 'node01 is Ready, and takes pods' in_service node01
guard "kubeadm on node01 is $version" installed node01 kubeadm "$version"
guard "It has upgraded the node's configuration" saying 'Run `kubeadm upgrade node` on `node01`, with the new kubeadm' \
  happened '^run node01 apt (upgrade|install .*kubeadm)' '^run node01 kubeadm upgrade node'
