# Installs the shop. It is safe to run again, wherever an earlier run stopped.
set -e
cd "$(dirname "$0")"

# The platform: a Gateway controller in two zones, and a registry at localhost:5000.
kubectl apply --server-side --force-conflicts -f platform/gateway-api.yaml -f platform/namespaces.yaml
kubectl -n gateway-system scale deployment gateway-controller --replicas=2
minikube addons enable registry
kubectl -n registry rollout status daemonset/registry-proxy --timeout=2m

for service in storefront catalogue orders; do
  image=$(grep -o "localhost:5000/shop/$service:.*" "manifests/$service.yaml")
  docker build -q --build-arg SERVICE=$service -t "$image" services
  docker push -q "$image"
done

# Secrets are made here, so that no file in this folder holds one.
secrets=$(kubectl -n shop get secrets -o name)
if ! echo "$secrets" | grep -qx secret/shop-tls; then
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 \
    -subj /CN=shop.example -addext subjectAltName=DNS:shop.example -keyout ~/shop.key -out ~/shop.crt
  kubectl -n shop create secret tls shop-tls --cert ~/shop.crt --key ~/shop.key
fi
if ! echo "$secrets" | grep -qx secret/database; then
  kubectl -n shop create secret generic database --from-literal=password="$(openssl rand -hex 16)"
fi
# Clients must trust the certificate that the Gateway serves, whichever run made it.
kubectl -n shop get secret shop-tls -o jsonpath='{.data.tls\.crt}' | base64 -d > ~/shop.crt

kubectl apply -f manifests
kubectl -n shop wait gateway/shop --for=condition=Programmed --timeout=2m

# The cloud puts a load balancer in front of the Gateway.
gateway=$(kubectl -n gateway-system get service -l gateway.networking.k8s.io/gateway-name=shop -o name)
kubectl -n gateway-system patch "$gateway" -p '{"spec":{"type":"LoadBalancer"}}'
kubectl -n gateway-system wait "$gateway" --for=jsonpath='{.status.loadBalancer.ingress}' --timeout=2m
address=$(kubectl -n gateway-system get "$gateway" -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
sed -i '/ shop\.example$/d' /etc/hosts
echo "$address shop.example" >> /etc/hosts

kubectl -n shop rollout status statefulset/database --timeout=2m
kubectl -n shop wait deployment --all --for=condition=Available --timeout=2m
curl -fsS --cacert ~/shop.crt https://shop.example/orders -d product=telescope

# The shop is open. Take the first backup, and let the visitors in.
kubectl -n shop get job first-backup >/dev/null 2>&1 || kubectl -n shop create job first-backup --from=cronjob/backup
kubectl -n visitors create configmap shop --from-literal=address="$address" --from-file ~/shop.crt \
  --dry-run=client -o yaml | kubectl apply -f -
kubectl apply -f visitors.yaml
