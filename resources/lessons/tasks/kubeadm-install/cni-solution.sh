# The DaemonSet installs the plugin and its configuration on each node. The node then becomes Ready, and CoreDNS starts.
kubectl apply -f /root/kube-flannel.yaml
