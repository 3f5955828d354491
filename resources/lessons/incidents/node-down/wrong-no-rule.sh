# Spread today, but only by the scheduler's preference.
kubectl label nodes node02 node03 pool=web
kubectl -n shop delete pods -l app=storefront --wait=false
