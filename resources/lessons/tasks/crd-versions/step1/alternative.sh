sed -i 's/type: integer/&, enum: [1, 2, 3, 4, 5, 6, 7, 8]/' crd.yaml
echo '            required: [shards]' >> crd.yaml
kubectl apply -f crd.yaml
