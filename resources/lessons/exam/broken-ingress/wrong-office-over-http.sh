# The Ingress of /office does not redirect, so the password travels in plain text.
k='kubectl -n {{param.ns}}'
openssl x509 -in /root/certs/b.crt -noout -subject
$k create secret tls tickets-tls --cert=/root/certs/b.crt --key=/root/certs/b.key --dry-run=client -o yaml |
  $k apply -f -
$k patch ingress tickets --type=json -p '[
  {"op": "replace", "path": "/spec/ingressClassName", "value": "nginx"},
  {"op": "replace", "path": "/spec/rules/0/http/paths/1/pathType", "value": "Prefix"},
  {"op": "replace", "path": "/spec/rules/0/http/paths/0/backend/service",
   "value": {"name": "web", "port": {"number": 80}}}]'
$k annotate ingress tickets nginx.ingress.kubernetes.io/ssl-redirect-
$k create secret generic office-users --from-file=auth=/root/office.htpasswd
$k create ingress office --class=nginx --rule='{{param.host}}/office*=office:80,tls=tickets-tls'
$k annotate ingress office nginx.ingress.kubernetes.io/auth-type=basic \
  nginx.ingress.kubernetes.io/auth-secret=office-users
$k annotate ingress office nginx.ingress.kubernetes.io/ssl-redirect=false
