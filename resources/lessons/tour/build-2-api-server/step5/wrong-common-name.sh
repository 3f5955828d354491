# Clients ignore the common name of a server.
new-cert api /CN=controlplane DNS:localhost
systemctl restart kube-apiserver
