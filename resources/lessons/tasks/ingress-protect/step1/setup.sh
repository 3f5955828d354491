set -e
kubectl apply -f ingress-nginx.yaml
for name in shop admin; do
  kubectl run $name --image=hashicorp/http-echo --port=5678 --expose -- -text="$name page"
done
for name in office guest; do kubectl run $name --image=curlimages/curl --command -- sleep infinity; done
kubectl apply -f shop.yaml
kubectl wait --for=condition=Ready --timeout=120s pods --all
kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller
edge=$(kubectl -n ingress-nginx get service ingress-nginx-controller -o 'jsonpath={.spec.clusterIP}')
echo "$edge shop.example" >> /etc/hosts
