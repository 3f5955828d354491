kubectl -n apps create rolebinding developers --role=developer --user=dana
kubectl delete clusterrolebinding developers
