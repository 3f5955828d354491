kubectl get secrets -A -o json
