# Recreates the Services from their Deployments.
k='kubectl -n {{param.ns}}'
$k delete service menu basket prices
for name in menu basket prices; do $k expose deployment $name --port=80 --target-port=8080; done
$k patch configmap stock --type=json -p '[{"op": "remove", "path": "/data/LISTEN"}]'
$k delete pods -l app=stock
kubectl delete service demo
$k create service nodeport receipts --tcp=80:8080 --node-port=30480
kubectl create service nodeport demo --tcp=80
