kubectl get secrets -n shop -o json | kubectl replace -f -
