kubectl patch gateway edge --type=json -p '
- op: add
  path: /spec/listeners/-
  value: {name: wiki, protocol: HTTPS, port: 443, tls: {certificateRefs: [{name: wiki-tls}]}}'
