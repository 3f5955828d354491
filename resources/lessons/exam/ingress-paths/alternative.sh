# One manifest with an explicit class, and a rule without a host as the fallback.
kubectl -n {{param.ns}} create secret tls certificate --cert=tls/site.crt --key=tls/site.key
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: all
  annotations: {nginx.ingress.kubernetes.io/ssl-redirect: "false"}
spec:
  ingressClassName: nginx
  tls: [{hosts: [{{param.host}}], secretName: certificate}]
  rules:
  - http:
      paths: [{path: /, pathType: Prefix, backend: {service: {name: parked, port: {number: 80}}}}]
  - host: "*.{{param.host}}"
    http:
      paths: [{path: /, pathType: Prefix, backend: {service: {name: preview, port: {number: 80}}}}]
  - host: {{param.host}}
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: site, port: {number: 80}}}}
      - {path: {{param.prefix}}, pathType: Prefix, backend: {service: {name: api, port: {number: 8080}}}}
      - {path: /status, pathType: {{param.status.type}}, backend: {service: {name: status, port: {number: 9000}}}}
EOF
kubectl annotate --overwrite ingressclass legacy ingressclass.kubernetes.io/is-default-class=false
kubectl annotate ingressclass nginx ingressclass.kubernetes.io/is-default-class=true
