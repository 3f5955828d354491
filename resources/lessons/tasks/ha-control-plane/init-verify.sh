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
check 'controlplane has a pod CIDR in 10.244.0.0/16' prints '^10\.244\.' field node/controlplane .spec.podCIDR
check 'controlplane is Ready' ready node/controlplane
