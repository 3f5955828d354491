kubectl delete pods --field-selector status.phase=Succeeded
