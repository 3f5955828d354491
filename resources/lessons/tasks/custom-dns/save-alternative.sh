kubectl -n kube-system get configmap coredns -o json | jq -r .data.Corefile > Corefile
