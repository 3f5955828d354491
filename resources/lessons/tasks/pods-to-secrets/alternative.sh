kubectl patch clusterrolebinding developers --type=json -p '[{"op": "remove", "path": "/subjects"}]'
kubectl -n apps create role pods --verb=create,get,list --resource=pods
kubectl -n apps create rolebinding dana --role=pods --user=dana
kubectl -n apps get deployment billing -o json | jq '.metadata = {name: "billing", namespace: "billing"}' | kubectl create -f -
kubectl -n billing create secret generic bank --from-literal="key=$(cat /root/new-key)"
kubectl -n apps delete deployments,secrets --all
