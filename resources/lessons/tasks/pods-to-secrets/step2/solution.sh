kubectl -n apps create rolebinding developers --clusterrole=developer --user=dana
kubectl delete clusterrolebinding developers
