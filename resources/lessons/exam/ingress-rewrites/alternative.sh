# Two expressions with one group each, and a pattern for the header.
k='kubectl -n {{param.ns}}'
ingress() {
  local name=$1 host=$2 service=$3 annotations=$4 path paths=
  for path in "${@:5}"; do
    paths+="{path: '$path', pathType: ImplementationSpecific, backend: {service: {name: $service, port: {number: 80}}}},"
  done
  $k create -f - <<< "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: $name, annotations: {$annotations}},
    spec: {ingressClassName: nginx, rules: [{host: $host, http: {paths: [${paths%,}]}}]}}"
}
a=nginx.ingress.kubernetes.io
ingress a {{param.ns}}.example.org catalog "$a/rewrite-target: /\$1" '{{param.prefix}}/(.*)' '{{param.prefix}}()$'
ingress b {{param.ns}}.example.org pages "$a/app-root: /welcome" /
ingress c old.example.org catalog "$a/{{param.redirect.key}}: 'http://{{param.ns}}.example.org/moved'" /
ingress d {{param.ns}}.example.org pages-next "$a/canary: 'true', $a/canary-by-header: X-Preview, $a/canary-by-header-pattern: '^on\$'" /
