kubectl -n kube-system create configmap coredns --from-file=Corefile --dry-run=client -o yaml | kubectl replace -f -
# The reload plugin would notice within two minutes. A restart is quicker.
kubectl -n kube-system rollout restart deployment/coredns
