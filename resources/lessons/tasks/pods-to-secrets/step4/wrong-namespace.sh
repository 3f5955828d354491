kubectl -n billing delete deployment/billing secret/bank
