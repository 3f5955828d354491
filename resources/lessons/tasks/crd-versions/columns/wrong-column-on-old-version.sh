kubectl patch crd caches.example.com --type=json -p '
- {op: add, path: /spec/versions/0/additionalPrinterColumns, value: [{name: Shards, type: integer, jsonPath: .spec.shards}]}'
