. /opt/orrery/assemble.sh
verified() {
  local error
  error=$(kubectl get --raw /readyz --kubeconfig=/etc/cluster/admin.conf --server=https://controlplane:6443 \
    --request-timeout=3s 2>&1) && return
  if [[ $error == *x509* ]]; then found "A client that verifies the server gets: ${error##*x509: }"
  else found 'The API server does not answer'; fi
}
check 'Clients accept the server as controlplane' verified
