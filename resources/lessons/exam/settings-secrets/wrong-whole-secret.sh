# Mounts the account too.
k='kubectl -n {{param.ns}}'
$k create configmap ledger-env --from-env-file=ledger/ledger.env
$k patch configmap ledger-env -p '{"immutable": true}'
$k create secret generic ledger-db --from-literal=password='example$only 9'
$k patch secret ledger-api -p '{"stringData": {"token": "{{param.token}}"}}'
$k patch deployment ledger -p '
spec:
  template:
    spec:
      containers:
      - name: ledger
        envFrom:
        - {prefix: {{param.prefix}}, configMapRef: {name: ledger-env}}
        env:
        - name: DB_PASS
          value: null
          valueFrom:
            secretKeyRef: {name: ledger-db, key: password}
        volumeMounts:
        - {name: files, mountPath: /etc/{{param.file}}, subPath: {{param.file}}}
        - {name: token, mountPath: /run/ledger}
      volumes:
      - {name: files, configMap: {name: ledger-files}}
      - name: token
        secret:
          secretName: ledger-api
          items:
          - {key: account, path: account}
          - {key: token, path: api-token, mode: {{param.mode.octal}}}'
