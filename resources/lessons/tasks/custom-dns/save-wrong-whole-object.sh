kubectl -n kube-system get configmap coredns -o yaml > Corefile
