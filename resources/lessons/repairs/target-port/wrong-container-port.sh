# containerPort does not change where the process listens.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      containers:
      - name: app
        ports:
        - containerPort: 80'
