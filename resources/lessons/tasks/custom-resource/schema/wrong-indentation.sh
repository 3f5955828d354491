echo '          keep: {type: integer, minimum: 1}' >> crd.yaml
kubectl apply -f crd.yaml
