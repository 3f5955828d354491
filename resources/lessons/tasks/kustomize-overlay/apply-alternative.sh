cd /root/shop/staging
kubectl kustomize | kubectl apply --server-side -f -
