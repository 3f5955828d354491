kubectl delete pods --field-selector status.phase=Pending
