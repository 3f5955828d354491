# Port 2380 is for traffic between etcd members.
sed -i '/--etcd-servers=/s|:8080|:2380|' /etc/kubernetes/manifests/kube-apiserver.yaml
