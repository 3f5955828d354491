# nginx starts, but serves its default page.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      containers:
      - name: app
        volumeMounts: null'
