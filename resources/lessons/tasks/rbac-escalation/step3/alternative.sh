kubectl -n shop delete rolebindings --all
kubectl -n shop create role access --verb=get,list,create --resource=pods,roles,rolebindings --dry-run=client -o json |
  jq '.rules[0].verbs = ["get", "list"]' | kubectl create -f -
kubectl create clusterrole bind-view --verb=bind --resource=clusterroles --resource-name=view
kubectl -n shop create rolebinding access --role=access --user=sam
kubectl -n shop create rolebinding bind-view --clusterrole=bind-view --user=sam
