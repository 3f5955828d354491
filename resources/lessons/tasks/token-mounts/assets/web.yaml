apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: shop
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: nginx
        image: nginx
        volumeMounts:
        - name: ledger
          mountPath: /var/run/secrets/ledger
      volumes:
      - name: ledger
        projected:
          sources:
          - serviceAccountToken:
              path: token
