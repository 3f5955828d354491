# The pod can now use all of the node's memory.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      containers:
      - name: app
        resources: null'
