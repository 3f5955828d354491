goal: Give the CustomResourceDefinition `caches.example.com` the short name `ch`.
command: kubectl patch
level: 3
topics: [cka/crds, ckad/crds]
view: api-server
setup: bare_kind example.com/v1 Cache
check: conforms crd/caches.example.com 'want(.spec.names.shortNames; ["ch"])'
answer: kubectl patch crd caches.example.com --type=merge -p '{"spec":{"names":{"shortNames":["ch"]}}}'
note: Change a CRD in place. Deleting it deletes every object of its kind.
alternative: kubectl get crd caches.example.com -o json | jq '.spec.names.shortNames = ["ch"]' | kubectl replace -f -
nearMiss: kubectl patch crd caches.example.com --type=merge -p '{"spec":{"names":{"categories":["ch"]}}}'
