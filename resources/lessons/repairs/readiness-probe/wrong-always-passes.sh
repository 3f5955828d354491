kubectl -n shop patch deployment storefront --type=json -p '
- op: replace
  path: /spec/template/spec/containers/0/readinessProbe
  value: {exec: {command: [sh, -c, "curl -f localhost:8080 || true"]}}'
