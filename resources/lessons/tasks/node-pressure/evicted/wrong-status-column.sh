kubectl delete pods --field-selector status.phase=Completed
