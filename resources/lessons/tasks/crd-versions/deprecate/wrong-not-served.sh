kubectl patch crd caches.example.com --type=json -p '
- {op: add, path: /spec/versions/0/served, value: false}'
