# Without this, the API server refuses a larger request.
kubectl patch storageclass durable -p '{"allowVolumeExpansion":true}'
