kubectl patch crd caches.example.com --type=json -p '
- {op: copy, from: /spec/versions/0, path: /spec/versions/1}
- {op: replace, path: /spec/versions/0/storage, value: false}
- {op: add, path: /spec/versions/0/deprecated, value: true}
- {op: replace, path: /spec/versions/1/name, value: v1}
- {op: add, path: /spec/versions/1/additionalPrinterColumns, value: [{name: Shards, type: integer, jsonPath: .spec.shards}]}
- {op: add, path: /spec/names/shortNames, value: [ch]}'
