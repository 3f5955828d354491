kubectl -n ci get secret deployer-token -o yaml | kubectl delete -f -
