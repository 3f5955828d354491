set -e
kubectl apply -f ingress-nginx.yaml
for version in v1 v2; do
  kubectl create deployment shop-$version --image=hashicorp/http-echo --port=5678 -- /http-echo -text=$version
  kubectl expose deployment shop-$version --port=80 --target-port=5678
done
kubectl apply -f shop.yaml
kubectl wait --for=condition=Available --timeout=120s deployment/shop-v1 deployment/shop-v2
kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller
cat > count.sh <<'EOF'
address=$(kubectl -n ingress-nginx get service ingress-nginx-controller -o 'jsonpath={.spec.clusterIP}')
for i in $(seq 100); do curl -s -H 'Host: shop.example' $address; done | sort | uniq -c
EOF
