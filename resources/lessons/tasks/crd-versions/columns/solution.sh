# v1 is the last entry of the file.
echo '    additionalPrinterColumns: [{name: Shards, type: integer, jsonPath: .spec.shards}]' >> crd.yaml
kubectl apply -f crd.yaml
