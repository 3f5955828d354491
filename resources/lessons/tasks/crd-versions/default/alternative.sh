kubectl patch crd caches.example.com --type=json -p '
- {op: add, path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/policy/default, value: lru}'
