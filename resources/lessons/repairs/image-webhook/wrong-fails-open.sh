sed -i 's|/ca.crt|/scanner.crt|' /etc/kubernetes/pki/admission/scanner.conf
crictl stop $(crictl ps -q --name kube-apiserver)
