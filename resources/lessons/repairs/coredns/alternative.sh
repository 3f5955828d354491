# Serves both zones.
kubectl -n kube-system get configmap coredns -o 'jsonpath={.data.Corefile}' |
  sed 's/kubernetes cluster.lan/kubernetes cluster.local cluster.lan/' > Corefile
kubectl -n kube-system create configmap coredns --from-file=Corefile --dry-run=client -o yaml | kubectl replace -f -
kubectl -n kube-system delete pods -l k8s-app=kube-dns
