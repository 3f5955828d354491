kubectl delete ingresses,httproutes --all
sleep 5
