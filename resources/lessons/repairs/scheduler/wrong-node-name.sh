# Bypasses the scheduler for this Deployment only.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      nodeName: node01'
