kubectl patch clusterrolebinding developers --type=json -p '[{"op": "remove", "path": "/subjects"}]'
kubectl -n apps create role pods --verb=create,get,list --resource=pods
kubectl -n apps create rolebinding dana --role=pods --user=dana
