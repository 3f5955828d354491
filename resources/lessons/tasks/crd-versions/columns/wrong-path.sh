echo '    additionalPrinterColumns: [{name: Shards, type: integer, jsonPath: .shards}]' >> crd.yaml
kubectl apply -f crd.yaml
