. /opt/orrery/lesson.sh
check '~/.kube/config reaches the API server' field namespace/kube-system .metadata.name --kubeconfig /root/.kube/config
check 'The pod network is 10.244.0.0/16' \
  saying 'The podSubnet of the cluster is \([scan("podSubnet: (\\S+)")[0]] | words)' \
  prints 'podSubnet: 10\.244\.0\.0/16$' field configmap/kubeadm-config .data.ClusterConfiguration -n kube-system
check 'controlplane has a pod CIDR in it' prints '^10\.244\.' field node/controlplane .spec.podCIDR
