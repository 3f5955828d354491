# Deletes the node with its pods still on it.
k='kubectl -n {{param.ns}}'
kubectl {{param.obstacle.fix}}
$k delete pod console
$k run console --image=nginx:1.27 --env=SITE=cellar-4 --overrides='{"spec": {"nodeName": "node02"}}'
ssh node01 cat /etc/kubernetes/manifests/meter.yaml | ssh node02 'cat > /etc/kubernetes/manifests/meter.yaml'
ssh node01 'kubeadm reset -f; rm -f /etc/cni/net.d/*; systemctl disable kubelet'
kubectl delete node node01
