# Creates the missing class, recreates the Ingress with a new Secret, and stores the account as a map.
kubectl get ingressclass nginx -o json | jq '.metadata = {name: "public"}' | kubectl create -f -
k='kubectl -n {{param.ns}}'
$k delete ingress tickets
$k create secret tls site --cert=certs/b.crt --key=certs/b.key
$k create ingress tickets --class=public --rule='{{param.host}}/static*=assets:80,tls=site' --rule='{{param.host}}/*=web:80' \
  --annotation=nginx.ingress.kubernetes.io/force-ssl-redirect=true
$k create secret generic accounts --from-literal=clerk="$(cut -d: -f2 office.htpasswd)"
$k create ingress staff --class=nginx --rule='{{param.host}}/office*=office:80,tls=site' \
  --annotation=nginx.ingress.kubernetes.io/{auth-type=basic,auth-secret=accounts,auth-secret-type=auth-map}
