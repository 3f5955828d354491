kubectl delete deployment api
