kubectl create clusterrole pod-reader --verb=get,list --resource=pods,pods/log
kubectl create clusterrolebinding auditor --clusterrole=pod-reader --user=auditor
