k='kubectl -n {{param.ns}}'
# --from-env-file makes a key of each line. --from-file would make one key of the whole file.
$k create configmap ledger-env --from-env-file=ledger/ledger.env
$k patch configmap ledger-env -p '{"immutable": true}'
# Single quotes keep the shell away from the dollar sign.
$k create secret generic ledger-db --from-literal=password='example$only 9'
{{#hard}}
# stringData needs no base64, and the patch keeps the other key.
$k patch secret ledger-api -p '{"stringData": {"token": "{{param.token}}"}}'
{{/hard}}
# subPath mounts one file without hiding its directory.{{#hard}} items chooses and renames keys.{{/hard}}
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
{{#hard}}
        - {name: token, mountPath: /run/ledger}
{{/hard}}
      volumes:
      - {name: files, configMap: {name: ledger-files}}{{#hard}}
      - name: token
        secret:
          secretName: ledger-api
          items:
          - {key: token, path: api-token, mode: {{param.mode.octal}}}{{/hard}}'
