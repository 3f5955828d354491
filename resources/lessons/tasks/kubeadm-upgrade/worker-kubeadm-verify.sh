. /opt/orrery/packages.sh
configured() {
  installed node01 kubeadm "$version" || return
  happened '^run node01 apt (upgrade|install .*kubeadm)' '^run node01 kubeadm upgrade node' ||
    found 'The new kubeadm has not upgraded the configuration of `node01` yet. Run `kubeadm upgrade node` there'
}
check "kubeadm on node01 is $version" installed node01 kubeadm "$version"
check "It has upgraded the node's configuration" configured
