k='kubectl -n {{param.ns}}'
$k apply -f - <<EOF
apiVersion: v1
kind: ConfigMap
metadata: {name: ledger-env}
immutable: true
data: {CURRENCY: EUR, ROUNDING: half-even, BATCH_SIZE: '250'}
---
apiVersion: v1
kind: Secret
metadata: {name: ledger-db}
data:
  password: $($k get deployment ledger -o 'jsonpath={..env[1].value}' | base64)
EOF
$k delete secret ledger-api
$k create secret generic ledger-api --from-literal=token={{param.token}} --from-literal=account=ledger-01
$k set env deployment/ledger --from=configmap/ledger-env --prefix={{param.prefix}}
$k patch deployment ledger --type=json -p '
- op: replace
  path: /spec/template/spec/containers/0/env/1
  value: {name: DB_PASS, valueFrom: {secretKeyRef: {name: ledger-db, key: password}}}
- op: add
  path: /spec/template/spec/containers/0/volumeMounts
  value:
  - {name: a, mountPath: /etc/{{param.file}}, subPath: file}
  - {name: b, mountPath: /run/ledger/api-token, subPath: token}
- op: add
  path: /spec/template/spec/volumes
  value:
  - {name: a, projected: {sources: [{configMap: {name: ledger-files, items: [{key: {{param.file}}, path: file}]}}]}}
  - {name: b, secret: {secretName: ledger-api, defaultMode: {{param.mode.octal}}}}'
