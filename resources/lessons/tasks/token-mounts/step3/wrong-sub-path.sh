# The container keeps the first token after it has expired.
kubectl -n shop patch deployment web -p '
spec:
  template:
    spec:
      containers:
        - name: nginx
          volumeMounts: [{name: ledger, mountPath: /var/run/secrets/ledger/token, subPath: token}]
      volumes:
        - name: ledger
          projected:
            sources:
              - serviceAccountToken: {audience: ledger, expirationSeconds: 900, path: token}'
