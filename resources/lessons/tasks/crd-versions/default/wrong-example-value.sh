sed -i 's/type: string/&, default: blue/' crd.yaml
kubectl apply -f crd.yaml
