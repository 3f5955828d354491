. /opt/orrery/lesson.sh
verified() {
  field namespace/shop .metadata.name &&
    saying 'kubectl would accept any server' not prints 'insecure-skip-tls-verify: true' kubectl config view --minify &&
    saying 'A component would accept any server' not grep -Eq '^[^#]*insecure-skip-tls-verify: *true' /etc/kubernetes/*.conf
}
lasting() {
  local file
  for file in /etc/kubernetes/{admin,super-admin,controller-manager,scheduler}.conf /root/.kube/config; do
    kubectl config view --kubeconfig $file --minify --flatten -o 'jsonpath={.users[0].user.client-certificate-data}' | base64 -d |
      openssl x509 -noout -checkend 5184000 || return
  done
  openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -checkend 5184000
}
check 'kubectl reaches the API server and verifies it' verified
check 'The control plane will keep working for 60 days or more' \
  saying 'Part of the control plane has stopped working, or will stop sooner' lasting
check 'Deployment storefront has 3 ready, up-to-date replicas' rolled_out deployment/storefront 3 -n shop
guard 'The CA is unchanged' saying 'The cluster has another CA than the one that nodes and users trust' \
  sh -c 'cd /etc/kubernetes && sha256sum -c /opt/orrery/ca.sha256'
