sed -i 's/type: integer/&, minimum: 1, maximum: 8/' crd.yaml
echo '            required: [shards]' >> crd.yaml
kubectl apply -f crd.yaml
