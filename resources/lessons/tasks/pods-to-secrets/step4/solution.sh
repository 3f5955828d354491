kubectl -n apps delete deployment/billing secret/bank
