. /opt/orrery/lesson.sh
uses_balancer() {
  saying 'Servers in the kubeconfig: \([scan("server: (\\S+)")[0]] | words)' \
    prints 'server: https://192\.168\.64\.5:6443$' kubectl config view --minify &&
    field namespace/default .metadata.name
}
check "The cluster's endpoint is the load balancer" \
  saying 'Its controlPlaneEndpoint is \([scan("controlPlaneEndpoint: (\\S+)")[0]] | words)' \
  prints 'controlPlaneEndpoint: 192\.168\.64\.5(:6443)?$' \
  field configmap/kubeadm-config .data.ClusterConfiguration -n kube-system
check 'kubectl reaches the API through it' uses_balancer
check 'The pod network is 10.244.0.0/16' \
  saying 'The podSubnet of the cluster is \([scan("podSubnet: (\\S+)")[0]] | words)' \
  prints 'podSubnet: 10\.244\.0\.0/16$' field configmap/kubeadm-config .data.ClusterConfiguration -n kube-system
check 'Flannel is running' saying 'No pod of Flannel is ready' \
  prints '^[1-9]' field daemonset/kube-flannel-ds .status.numberReady -n kube-flannel
check 'controlplane has a pod CIDR in 10.244.0.0/16' prints '^10\.244\.' field node/controlplane .spec.podCIDR
check 'controlplane is Ready' ready node/controlplane
