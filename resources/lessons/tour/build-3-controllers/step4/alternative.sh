kubectl config set-cluster lab --kubeconfig=/etc/cluster/controllers.conf \
  --certificate-authority=/etc/cluster/ca.crt --embed-certs
systemctl restart kube-controller-manager
