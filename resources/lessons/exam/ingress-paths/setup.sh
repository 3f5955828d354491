set -e
. /opt/orrery/lesson.sh
kubectl apply -f ingress-nginx.yaml
rm ingress-nginx.yaml
kubectl annotate ingressclass nginx ingressclass.kubernetes.io/is-default-class-
kubectl create -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: legacy
  annotations: {ingressclass.kubernetes.io/is-default-class: "true"}
spec: {controller: example.com/retired-controller}
EOF
kubectl create namespace {{param.ns}}
# backend NAME PORT: answers with its name and the path that it was asked for.
backend() {
  kubectl -n {{param.ns}} create configmap $1 \
    --from-literal=default.conf="server { listen 80; location / { return 200 \"$1 \$request_uri\\n\"; } }"
  eventually kubectl -n {{param.ns}} run $1 --image=nginx --override-type=strategic --overrides='{"spec": {
    "volumes": [{"name": "config", "configMap": {"name": "'$1'"}}],
    "containers": [{"name": "'$1'", "volumeMounts": [{"name": "config", "mountPath": "/etc/nginx/conf.d"}]}]}}'
  kubectl -n {{param.ns}} expose pod $1 --port=$2 --target-port=80
}
backend site 80
backend api 8080
backend status 9000
backend preview 80
backend parked 80
mkdir tls
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN={{param.host}} \
  -addext subjectAltName=DNS:{{param.host}} -keyout tls/site.key -out tls/site.crt
cp tls/site.crt /opt/orrery
kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller
