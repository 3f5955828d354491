set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
kubectl apply -f ingress-nginx.yaml
rm ingress-nginx.yaml
for name in web assets{{#hard}} office{{/hard}}; do
  $k create configmap $name --from-literal=default.conf="server { listen 8080; return 200 \"$name \$request_uri\\n\"; }"
  eventually $k run $name --image=nginx --override-type=strategic --overrides='{"spec": {
    "volumes": [{"name": "config", "configMap": {"name": "'$name'"}}],
    "containers": [{"name": "'$name'", "volumeMounts": [{"name": "config", "mountPath": "/etc/nginx/conf.d"}]}]}}'
  $k expose pod $name --port=80 --target-port=8080
done
mkdir certs
for entry in a:staging.{{param.host}} b:{{param.host}}; do
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN=${entry#*:} \
    -addext subjectAltName=DNS:${entry#*:} -keyout certs/${entry%:*}.key -out certs/${entry%:*}.crt
done
cp certs/b.crt /opt/orrery/site.crt
kubectl -n {{param.secret.namespace}} create secret tls tickets-tls --cert=certs/{{param.secret.cert}}.crt --key=certs/{{param.secret.cert}}.key
$k create ingress tickets --class=public --rule='{{param.host}}/*={{param.backend.name}}:{{param.backend.port}},tls=tickets-tls' \
  --rule='{{param.host}}/static=assets:80' --annotation=nginx.ingress.kubernetes.io/ssl-redirect=false
{{#hard}}
echo "clerk:$(openssl passwd -apr1 matinee)" > office.htpasswd
{{/hard}}
kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller
for name in web assets{{#hard}} office{{/hard}}; do remember service/$name .spec -n {{param.ns}}; done
remember ingressclass/nginx '.spec} {.metadata.annotations.ingressclass\.kubernetes\.io/is-default-class'
remember deployment/ingress-nginx-controller .spec.template.spec -n ingress-nginx
remember configmap/ingress-nginx-controller .data -n ingress-nginx
