kubectl create secret tls wiki-tls --cert=wiki.crt --key=wiki.key
kubectl patch gateway edge --type=json -p '
- op: add
  path: /spec/listeners/-
  value: {name: wiki, protocol: HTTPS, port: 443, tls: {certificateRefs: [{name: wiki-tls}]}}'
