ssh $(./leader.sh kube-controller-manager) 'cd /etc/kubernetes
  mv manifests/kube-controller-manager.yaml .; sleep 45; mv kube-controller-manager.yaml manifests/'
