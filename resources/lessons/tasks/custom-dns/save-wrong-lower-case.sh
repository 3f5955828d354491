kubectl -n kube-system get configmap coredns -o 'jsonpath={.data.corefile}' > Corefile
