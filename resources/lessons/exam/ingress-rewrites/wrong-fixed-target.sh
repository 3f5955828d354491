# Rewrites every path to the root.
k='kubectl -n {{param.ns}}'
$k create -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: catalog
  annotations:
    nginx.ingress.kubernetes.io/use-regex: "true"
    nginx.ingress.kubernetes.io/rewrite-target: /
spec:
  ingressClassName: nginx
  rules:
  - host: {{param.ns}}.example.org
    http:
      paths:
      - path: {{param.prefix}}(/|$)(.*)
        pathType: ImplementationSpecific
        backend: {service: {name: catalog, port: {number: 80}}}
EOF
$k create ingress pages --class=nginx --rule='{{param.ns}}.example.org/*=pages:80' \
  --annotation=nginx.ingress.kubernetes.io/app-root=/welcome
$k create ingress old --class=nginx --rule='old.example.org/*=pages:80' \
  --annotation=nginx.ingress.kubernetes.io/{{param.redirect.key}}=http://{{param.ns}}.example.org/moved
$k create ingress preview --class=nginx --rule='{{param.ns}}.example.org/*=pages-next:80' \
  --annotation=nginx.ingress.kubernetes.io/{canary=true,canary-by-header=X-Preview,canary-by-header-value=on}
