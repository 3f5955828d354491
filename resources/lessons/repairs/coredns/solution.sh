# CoreDNS must serve the zone that the kubelets put in each pod's search list.
kubectl -n kube-system get configmap coredns -o yaml | sed 's/cluster.lan/cluster.local/' | kubectl replace -f -
# The reload plugin would notice the change too, but only after a minute or two.
kubectl -n kube-system rollout restart deployment/coredns
