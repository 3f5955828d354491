# Refer to the key that the Secret has. The patch keeps the Secret's name.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      containers:
      - name: app
        env:
        - name: DB_PASSWORD
          valueFrom:
            secretKeyRef: {key: password}'
