set -e
kubectl apply -f ingress-nginx.yaml
for name in shop admin; do
  kubectl run $name --image=hashicorp/http-echo --port=5678 --expose -- -text="$name page"
done
for name in office guest; do kubectl run $name --image=curlimages/curl --command -- sleep infinity; done
kubectl create ingress shop --class=nginx --rule='shop.example/*=shop:5678' --rule='shop.example/admin*=admin:5678'
kubectl wait --for=condition=Ready --timeout=120s pods --all
kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller
