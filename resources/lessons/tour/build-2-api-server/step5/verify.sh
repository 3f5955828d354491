. /opt/orrery/assemble.sh
verified() {
  local error
  error=$(kubectl get --raw /readyz --kubeconfig=/dev/null --server=https://controlplane:6443 \
    --certificate-authority=/etc/cluster/ca.crt --client-certificate=/etc/cluster/admin.crt --client-key=/etc/cluster/admin.key \
    --request-timeout=3s 2>&1) && return
  if [[ $error == *x509* ]]; then found "A client that verifies the server gets: ${error##*x509: }"
  else found 'The API server does not answer'; fi
}
check 'Clients accept the server as controlplane' verified
guard 'Your kubectl verifies the server' saying 'Its kubeconfig skips the verification' \
  not prints 'insecure-skip-tls-verify: true' kubectl config view --minify
