kubectl -n shop patch deployment storefront --type=json -p '
- {op: add, path: /spec/template/spec/containers/0/ports, value: [{name: http, containerPort: 80}]}
- {op: replace, path: /spec/template/spec/containers/0/readinessProbe, value: {tcpSocket: {port: http}}}'
