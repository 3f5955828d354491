kubectl create clusterrole pod-reader --verb=get,list --resource=pods
kubectl create clusterrolebinding pod-reader --clusterrole=pod-reader --serviceaccount=shop:storefront
