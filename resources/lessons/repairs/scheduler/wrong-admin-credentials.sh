sed -i -e '/--leader-election=/d' -e 's|scheduler.conf|admin.conf|' /etc/kubernetes/manifests/kube-scheduler.yaml
