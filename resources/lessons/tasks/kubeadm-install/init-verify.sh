. /opt/orrery/lesson.sh
export KUBECONFIG=/etc/kubernetes/admin.conf
running() {
  [ -f $KUBECONFIG ] || found 'There is no control plane on `controlplane` yet. Run `kubeadm init` there, with the pod network' || return
  field configmap/kubeadm-config .kind -n kube-system || found 'The control plane is not complete. Wait until `kubeadm init` ends'
}
network() {
  running || return
  local subnet=$(field configmap/kubeadm-config .data.ClusterConfiguration -n kube-system | yq '.networking.podSubnet // ""')
  local again='Run `kubeadm reset -f`, and then `kubeadm init` with `--pod-network-cidr=10.244.0.0/16`'
  [ -n "$subnet" ] || found "The cluster was created without a pod network. $again" || return
  [ "$subnet" = 10.244.0.0/16 ] || found "The cluster has the pod network \`$subnet\`. $again"
}
assigned() {
  network && saying 'Node `controlplane` is waiting for its `podCIDR` from the controller manager' \
    prints '^10\.244\.' field node/controlplane .spec.podCIDR
}
check 'The control plane runs' running
check 'The pod network is 10.244.0.0/16' network
check 'controlplane has its part of that range' assigned
