kubectl create clusterrole service-lister --verb=list --resource=services
kubectl create clusterrolebinding inventory --clusterrole=service-lister --serviceaccount=default:inventory
