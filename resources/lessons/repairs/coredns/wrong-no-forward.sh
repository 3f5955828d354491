# Corrects the zone, and loses the upstream server.
kubectl -n kube-system get configmap coredns -o 'jsonpath={.data.Corefile}' |
  sed -e 's/cluster.lan/cluster.local/' -e '/forward/,/}/d' > Corefile
kubectl -n kube-system create configmap coredns --from-file=Corefile --dry-run=client -o yaml | kubectl replace -f -
kubectl -n kube-system rollout restart deployment/coredns
