# The requests default to these limits.
kubectl set resources deployment ledger -c migrate --limits=cpu=100m,memory=64Mi
