# This budget allows the eviction of catalog's only pod.
kubectl uncordon node01
for name in storefront catalog; do
  kubectl -n shop create pdb $name --selector=app=$name --max-unavailable=1
done
kubectl drain node02 --ignore-daemonsets --delete-emptydir-data --timeout=3m
