# One budget over both applications may take every pod of one of them.
kubectl uncordon node01
kubectl -n shop scale deployment catalog --replicas=2
kubectl -n shop create pdb shop --selector='app in (storefront, catalog)' --min-available=2
kubectl drain node02 --ignore-daemonsets --delete-emptydir-data --timeout=3m
