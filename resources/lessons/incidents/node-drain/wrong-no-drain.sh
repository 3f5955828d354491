# The shop is back, but node02 still runs the storefront.
kubectl uncordon node01
kubectl -n shop scale deployment catalog --replicas=2
for name in storefront catalog; do
  kubectl -n shop create pdb $name --selector=app=$name --min-available=1
done
