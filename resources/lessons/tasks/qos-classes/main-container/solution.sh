kubectl set resources deployment ledger -c ledger --requests=cpu=100m,memory=64Mi
