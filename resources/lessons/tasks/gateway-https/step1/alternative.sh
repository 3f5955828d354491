kubectl patch gateway edge --type=json -p '
- op: add
  path: /spec/listeners/0
  value: {name: wiki, protocol: HTTPS, port: 443, hostname: wiki.example, tls: {mode: Terminate, certificateRefs: [{name: certificate}]}}'
