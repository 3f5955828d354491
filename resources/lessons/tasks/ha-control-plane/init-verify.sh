. /opt/orrery/lesson.sh
export KUBECONFIG=/etc/kubernetes/admin.conf
# configured FIELD REGEX FLAG
configured() {
  local settings value again="Run \`kubeadm reset -f\`, and then \`kubeadm init\` with \`$3\`"
  [ -s $KUBECONFIG ] || found '`controlplane` has no cluster yet. Create it with `kubeadm init`' || return
  settings=$(field configmap/kubeadm-config .data.ClusterConfiguration -n kube-system) ||
    found "The API at \`$(sed -n 's/ *server: //p' $KUBECONFIG)\` is not ready. Wait for \`kubeadm init\`. If it fails, run \`kubeadm reset -f\`, and check the endpoint" || return
  value=$(sed -n "s/^ *$1: //p" <<< "$settings")
  [ -n "$value" ] || found "The cluster has no \`$1\`. $again" || return
  grep -Eqx "$2" <<< "$value" || found "The cluster's \`$1\` is \`$value\`. $again"
}
check "The cluster's endpoint is the load balancer" configured controlPlaneEndpoint '192\.168\.64\.5(:6443)?' --control-plane-endpoint=192.168.64.5:6443
check 'The pod network is 10.244.0.0/16' configured podSubnet '10\.244\.0\.0/16' --pod-network-cidr=10.244.0.0/16
