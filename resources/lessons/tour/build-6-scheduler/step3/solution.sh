kubectl describe clusterrolebinding system:kube-scheduler
new-cert scheduler /CN=system:kube-scheduler
systemctl restart kube-scheduler
