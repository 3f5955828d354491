kubectl patch clusterrolebinding kubelet-compatibility -p '{"subjects": null}'
sed -i 's|- kube-apiserver$|&\n    - --enable-admission-plugins=NodeRestriction,DenyServiceExternalIPs|' \
  /etc/kubernetes/manifests/kube-apiserver.yaml
