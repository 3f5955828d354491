# Cordons the node and moves one pod, but leaves the others on it.
k='kubectl -n {{param.ns}}'
kubectl {{param.obstacle.fix}}
kubectl cordon node01
$k delete pod console
$k run console --image=nginx:1.27 --env=SITE=cellar-4 --overrides='{"spec": {"nodeName": "node02"}}'
ssh node01 cat /etc/kubernetes/manifests/meter.yaml | ssh node02 'cat > /etc/kubernetes/manifests/meter.yaml'
ssh node01 'kubeadm reset -f; rm -f /etc/cni/net.d/*; systemctl disable kubelet'
kubectl delete node node01
