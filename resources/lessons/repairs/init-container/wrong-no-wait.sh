# The pods start, whether or not their back end is there.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      initContainers: null'
