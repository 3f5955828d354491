# Mounts every key, and encodes the token with a newline.
k='kubectl -n {{param.ns}}'
$k create configmap ledger-env --from-file=ledger/ledger.env
$k patch secret ledger-api -p "{\"data\": {\"token\": \"$(echo {{param.token}} | base64)\"}}"
$k patch deployment ledger -p '
spec:
  template:
    spec:
      containers:
      - name: ledger
        volumeMounts:
        - {name: token, mountPath: /run/ledger}
      volumes:
      - {name: token, secret: {secretName: ledger-api, defaultMode: {{param.mode.octal}}}}'
