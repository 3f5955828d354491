kubectl get secrets -o json | kubectl replace -f -
