# Also removes the plugin that limits what kubelets write.
sed -i '/--etcd-servers=/s|:8080|:2379|' /etc/kubernetes/manifests/kube-apiserver.yaml
sed -i '/--enable-admission-plugins=/d' /etc/kubernetes/manifests/kube-apiserver.yaml
