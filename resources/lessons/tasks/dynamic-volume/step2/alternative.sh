kubectl get pvc data -o json | jq 'del(.metadata.resourceVersion)' | jq '.spec.resources.requests.storage = "3221225472"' | kubectl replace -f -
