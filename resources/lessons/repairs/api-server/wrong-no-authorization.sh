sed -i -e '/--etcd-servers=/s|:8080|:2379|' -e 's|--authorization-mode=.*|--authorization-mode=AlwaysAllow|' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
