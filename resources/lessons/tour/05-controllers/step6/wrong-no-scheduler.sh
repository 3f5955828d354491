# The pods are created, but nothing gives them a node.
mv /root/old/kube-controller-manager.yaml /etc/kubernetes/manifests/
