kubectl get crd caches.example.com -o json | jq '.spec.names.shortNames = ["ch"] | .spec.versions |= [
  .[0] + {name: "v1", additionalPrinterColumns: [{name: "SHARDS", type: "integer", jsonPath: ".spec.shards"}]},
  .[0] + {storage: false, deprecated: true}]' | kubectl replace -f -
kubectl label cache sessions migrated=true
