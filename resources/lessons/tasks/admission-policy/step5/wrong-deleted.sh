kubectl -n finance delete service ledger
