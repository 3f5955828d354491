kubectl get storageclass durable -o yaml | yq '.allowVolumeExpansion = true' | kubectl replace --force -f -
