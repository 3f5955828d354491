set -e
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
mkdir -p ledger
printf '%s\n' '# Settings of the ledger' CURRENCY=EUR ROUNDING=half-even BATCH_SIZE=250 > ledger/ledger.env
$k create configmap ledger-files --from-literal=limits.ini='daily=5000' --from-literal=routes.ini='default=sepa'
$k create secret generic ledger-api --from-literal=token=expired --from-literal=account=ledger-01
$k create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: ledger}
spec:
  selector:
    matchLabels: {app: ledger}
  template:
    metadata:
      labels: {app: ledger}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: ledger
        image: busybox
        command: [sleep, infinity]
        env:
        - {name: DB_HOST, value: db.internal}
        - {name: DB_PASS, value: 'example$only 9'}
EOF
$k rollout status deployment/ledger
