# The client's own certificate was never the problem.
new-cert controllers /CN=system:kube-controller-manager
systemctl restart kube-controller-manager
