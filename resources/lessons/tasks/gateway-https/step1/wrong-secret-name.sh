kubectl patch gateway edge --type=json -p '
- op: add
  path: /spec/listeners/-
  value: {name: wiki, protocol: HTTPS, port: 443, hostname: wiki.example, tls: {certificateRefs: [{name: wiki-cert}]}}'
