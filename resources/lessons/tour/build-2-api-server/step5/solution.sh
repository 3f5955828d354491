new-cert api /CN=api-server DNS:localhost,DNS:controlplane
systemctl restart kube-apiserver
