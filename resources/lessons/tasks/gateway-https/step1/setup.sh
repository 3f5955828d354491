set -e
. /opt/orrery/lesson.sh
kubectl apply -f gateway-api.yaml
kubectl create deployment wiki --image=hashicorp/http-echo -- /http-echo -listen=:80 -text=wiki-page
kubectl expose deployment wiki --port=80
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN=wiki.example \
  -addext subjectAltName=DNS:wiki.example -keyout wiki.key -out wiki.crt
cp wiki.crt /opt/orrery
kubectl -n gateway-system rollout status deployment/gateway-controller
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: orrery}
spec: {controllerName: orrery.example/gateway-controller}
EOF
kubectl apply -f gateway.yaml -f route.yaml
eventually prints . field gateway/edge '.status.addresses[0].value'
echo "$(field gateway/edge '.status.addresses[0].value') wiki.example" >> /etc/hosts
eventually prints wiki-page curl -s -m 1 http://wiki.example
