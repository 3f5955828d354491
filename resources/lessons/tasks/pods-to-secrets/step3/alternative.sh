kubectl -n apps get deployment billing -o json | jq '.metadata = {name: "billing", namespace: "billing"}' | kubectl create -f -
kubectl -n billing create secret generic bank --from-literal="key=$(cat /root/new-key)"
