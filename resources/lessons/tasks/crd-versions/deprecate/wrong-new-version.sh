echo '    deprecated: true' >> crd.yaml
kubectl apply -f crd.yaml
