kubectl -n shop patch deployment web -p '
spec:
  template:
    spec:
      containers: [{name: nginx, volumeMounts: [{name: ledger, mountPath: /var/run/secrets/ledger}]}]
      volumes: [{name: ledger, projected: {sources: [{serviceAccountToken: {audience: ledger, path: token}}]}}]'
