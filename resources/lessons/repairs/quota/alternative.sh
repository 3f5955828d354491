# Recreate deletes the old pods before it creates new ones.
kubectl -n shop patch deployment storefront -p '
spec:
  strategy: {type: Recreate, rollingUpdate: null}
  template:
    spec:
      containers:
      - name: app
        resources:
          requests: {memory: "67108864"}'
