. /opt/orrery/lesson.sh
verified() {
  field namespace/shop .metadata.name && not prints 'insecure-skip-tls-verify: true' kubectl config view --minify
}
lasting() {
  local file
  for file in admin super-admin controller-manager scheduler; do
    awk '/client-certificate-data/ {print $2}' /etc/kubernetes/$file.conf | base64 -d |
      openssl x509 -noout -checkend 5184000 || return
  done
  openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -checkend 5184000
}
check 'kubectl reaches the API server and verifies it' verified
check "The control plane's credentials all last for 60 days or more" lasting
check 'Deployment storefront has 3 ready, up-to-date replicas' rolled_out deployment/storefront 3 -n shop
guard 'The CA is unchanged' sh -c 'cd /etc/kubernetes && sha256sum -c /opt/orrery/ca.sha256'
