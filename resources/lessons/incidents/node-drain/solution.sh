# node01 was never uncordoned, so the evicted catalog pod has nowhere to go.
kubectl uncordon node01
# A budget for a single replica would either block the drain or protect nothing.
kubectl -n shop scale deployment catalog --replicas=2
for name in storefront catalog; do
  kubectl -n shop create pdb $name --selector=app=$name --min-available=1
done
# The second storefront pod is evicted only when the replacement of the first is Ready.
kubectl drain node02 --ignore-daemonsets --delete-emptydir-data --timeout=3m
