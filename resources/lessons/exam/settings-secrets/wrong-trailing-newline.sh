# The password gets a newline from echo.
set -e
k='kubectl -n {{param.ns}}'
$k create configmap ledger-env --from-env-file=/root/ledger/ledger.env
$k patch configmap ledger-env -p '{"immutable": true}'
echo 'example$only 9' > /tmp/password
$k create secret generic ledger-db --from-file=/tmp/password
$k patch secret ledger-api -p '{"stringData": {"token": "{{param.token}}"}}'
$k patch deployment ledger -p '
spec:
  template:
    spec:
      volumes:
      - {name: files, configMap: {name: ledger-files}}
      - {name: api, secret: {secretName: ledger-api, items: [{key: token, path: api-token, mode: {{param.mode.octal}}}]}}
      containers:
      - name: ledger
        envFrom: [{prefix: {{param.prefix}}, configMapRef: {name: ledger-env}}]
        env: [{name: DB_PASS, value: null, valueFrom: {secretKeyRef: {name: ledger-db, key: password}}}]
        volumeMounts:
        - {name: files, mountPath: /etc/{{param.file}}, subPath: {{param.file}}}
        - {name: api, mountPath: /run/ledger, readOnly: true}'
