# Makes the certificate the default of the whole controller.
k='kubectl -n {{param.ns}}'
$k delete secret tickets-tls --ignore-not-found
$k create secret tls site --cert=/root/certs/b.crt --key=/root/certs/b.key
kubectl -n ingress-nginx patch deployment ingress-nginx-controller --type=json -p '[
  {"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "--default-ssl-certificate={{param.ns}}/site"}]'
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
