# Forces the drain, and loses the pod that has no controller.
kubectl {{param.obstacle.fix}}
ssh node01 cat /etc/kubernetes/manifests/meter.yaml | ssh node02 'cat > /etc/kubernetes/manifests/meter.yaml'
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data --force
ssh node01 'kubeadm reset -f; rm -f /etc/cni/net.d/*; systemctl disable kubelet'
kubectl delete node node01
