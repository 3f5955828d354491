. /opt/orrery/assemble.sh
check 'The API server knows its user' saying '/etc/cluster/controllers.conf does not log in as that user' \
  prints system:kube-controller-manager kubectl auth whoami --kubeconfig=/etc/cluster/controllers.conf
