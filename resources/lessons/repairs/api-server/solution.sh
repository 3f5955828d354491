# etcd serves clients on port 2379. The kubelet restarts the static pod when its manifest changes.
sed -i '/--etcd-servers=/s|:8080|:2379|' /etc/kubernetes/manifests/kube-apiserver.yaml
