kubectl run test --image=nginx
new-cert controllers /CN=system:kube-controller-manager
new-kubeconfig controllers
