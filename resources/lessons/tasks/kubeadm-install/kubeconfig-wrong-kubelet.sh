mkdir -p ~/.kube
cp /etc/kubernetes/kubelet.conf ~/.kube/config
