# A RoleBinding limits a ClusterRole to its own namespace.
kubectl create clusterrole shop-pod-reader --verb=get,list --resource=pods
kubectl -n shop create rolebinding storefront --clusterrole=shop-pod-reader --user=system:serviceaccount:shop:storefront
